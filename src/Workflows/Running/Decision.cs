namespace Procedures.Running;

/// <summary>What the engine answers: events to write, a refusal, or the facts it still needs.</summary>
public abstract record Decision
{
    private protected Decision() { }

    public static Decision Refuse(Refusal refusal) => new Refused(refusal);
}

/// <summary>
/// The command is accepted. The new state is the old one with the events applied. There are no events if there was
/// nothing to do, as for a timer that fired twice.
/// </summary>
public sealed record Accepted(CaseState State, ImmutableArray<CaseEvent> Events, Answer Answer) : Decision;

public sealed record Refused(Refusal Refusal) : Decision
{
    /// <summary>
    /// The person who may not be transferred, appointed or honoured now. Only people with access to the reason may see
    /// this. It is never shown to the actor.
    /// </summary>
    public PersonId? Barred { get; init; }
}

/// <summary>Facts the host loads in the same transaction before it asks again.</summary>
public sealed record Needs(ImmutableArray<FactKey> Keys) : Decision;

/// <summary>The answer that the actor gets.</summary>
/// <param name="Outcome">The outcome taken; null when a second person has to confirm, <see cref="Rerouted"/> when another body is competent.</param>
/// <param name="ConfirmWorkItem">The second person's work item.</param>
public sealed record Answer(string? Outcome, Text? Explanation, int? ConfirmWorkItem = null)
{
    public const string Rerouted = "rerouted";

    /// <summary>For a vote that a sitting has called: its result for the minutes.</summary>
    [System.Text.Json.Serialization.JsonIgnore]
    public ItemResult? AtSitting { get; init; }
}

/// <summary>An expected "no", with a sentence that says what to do. Codes are stable; refusals do not know HTTP.</summary>
public sealed record Refusal(string Code, Text Sentence, ImmutableSortedDictionary<string, ImmutableArray<Text>> Errors)
{
    public Refusal(string code, string vi, string en)
        : this(code, new Text(vi, en), ImmutableSortedDictionary<string, ImmutableArray<Text>>.Empty) { }

    public static readonly Refusal CaseClosed = new(
        "case-closed",
        "Hồ sơ này đã kết thúc, không xử lý thêm được.",
        "This case is closed. No further action can be taken."
    );
    public static readonly Refusal CaseSuspended = new(
        "case-suspended",
        "Hồ sơ đang tạm dừng. Đề nghị tiếp tục hồ sơ trước khi xử lý.",
        "The case is suspended. Resume it first."
    );
    public static readonly Refusal AlreadyDone = new(
        "already-done",
        "Việc này đã được người khác làm xong. Đề nghị mở lại hồ sơ để xem bước hiện tại.",
        "Someone has already completed this task. Open the case to see the current step."
    );
    public static readonly Refusal StaleVersion = new(
        "stale-version",
        "Việc này đã thay đổi sau khi đồng chí mở trang. Nội dung đã nhập vẫn còn; đề nghị xem lại rồi gửi lại.",
        "This task has changed since you opened the page. Your entries have been kept. Review them and submit again."
    );
    public static readonly Refusal OwnGrant = new(
        "own-grant",
        "Đồng chí không tự giao việc hay quyền này cho mình được. Đề nghị chọn người khác.",
        "You cannot assign this task or permission to yourself. Choose someone else."
    );
    public static readonly Refusal NotYours = new(
        "not-yours",
        "Đồng chí không được giao việc này.",
        "This task is not assigned to you."
    );
    public static readonly Refusal PersonConcerned = new(
        "person-concerned",
        "Đồng chí là người có liên quan trong hồ sơ này nên không xử lý được.",
        "You are the person concerned in this case and cannot handle it."
    );

    /// <summary>The same refusal is given for a case that does not exist and for a case that the actor may not know of.</summary>
    public static readonly Refusal NoSuchCase = new("not-found", "Không tìm thấy hồ sơ.", "Case not found.");
    public static readonly Refusal UnknownOutcome = new(
        "unknown-outcome",
        "Kết quả này không có ở bước đang làm. Đề nghị chọn một kết quả trong danh sách.",
        "This outcome is not available at this step. Choose one from the list."
    );

    /// <summary>
    /// Used when something that the reader may not know of is open about the person or organisation. Nothing else about
    /// it may be shown with this sentence.
    /// </summary>
    public static readonly Refusal SpeakFirst = new(
        "speak-first",
        "Cần trao đổi với đảng ủy cơ sở trước khi tiếp tục.",
        "Contact the grassroots committee before continuing."
    );
    public static readonly Refusal ReasonMissing = new("reason-missing", "Đề nghị ghi rõ lý do.", "Enter a reason.");
    public static readonly Refusal NotAllowed = new(
        "not-allowed",
        "Đồng chí không có quyền làm việc này.",
        "You do not have permission to do this."
    );
    public static readonly Refusal NothingToTakeBack = new(
        "nothing-to-take-back",
        "Không lấy lại được: việc đã được người khác xử lý tiếp, hoặc không phải việc đồng chí vừa làm.",
        "This cannot be undone: someone has acted on it since, or it was not your most recent action."
    );

    public static Refusal ClaimedByAnother(WorkItem item)
    {
        var name = item.Assignees.FirstOrDefault(assignee => assignee.Person == item.ClaimedBy)?.Name ?? "người khác";
        return new(
            "claimed",
            $"Việc này đồng chí {name} đã nhận. Đề nghị trao đổi hoặc chờ đồng chí ấy trả lại.",
            $"{name} has claimed this task. Contact them, or wait until they release it."
        );
    }

    /// <summary>A person gets no work in a case in which that person is involved.</summary>
    public static Refusal Involved(string name) =>
        new(
            "involved",
            $"Đồng chí {name} có liên quan đến vụ việc nên không được giao việc này.",
            $"{name} is involved in this case and cannot be assigned the task."
        );

    public static Refusal Invalid(ImmutableSortedDictionary<string, ImmutableArray<Text>> errors) =>
        new(
            "invalid",
            new Text(
                "Có mục chưa đúng. Đề nghị sửa các mục được đánh dấu.",
                "Some entries are not valid. Correct the highlighted fields."
            ),
            errors
        );

    public static Refusal ForField(string path, string code, Text sentence) =>
        new(code, sentence, ImmutableSortedDictionary<string, ImmutableArray<Text>>.Empty.Add(path, [sentence]));

    /// <summary>Refuses the value of one field.</summary>
    public static Refusal Invalid(string path, string vi, string en) => ForField(path, "invalid", new(vi, en));
}
