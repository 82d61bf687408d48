using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;
using static Procedures.Steps.VoteSheetFields;

namespace Procedures.Running;

/// <summary>
/// Nobody chairs, takes the minutes of, counts, enters or confirms a vote about themselves. The form's stand-in does it
/// for them. All code that records or corrects a vote uses these checks.
/// </summary>
internal sealed class Recusal(Run run) : RunPart(run)
{
    /// <summary>The fields that name one person for a duty at a meeting.</summary>
    internal static readonly ImmutableArray<string> Duties = [Chair, MinutesTaker, SecondPerson];

    private const string PassedToStandInReason =
        "Không ai tự nhập kết quả bỏ phiếu về mình. Người thay đối chiếu biên bản rồi gửi.";

    private static readonly Refusal CannotConfirmVoteAboutSelf = new(
        Refusal.PersonConcerned.Code,
        "Đồng chí không xác nhận kết quả bỏ phiếu về chính mình. Đề nghị trả lại để người nhập chọn người thay.",
        "You cannot confirm a vote about yourself. Return it, so that whoever entered it can choose a stand-in."
    );

    private static readonly Text NeedsSignature = new(
        "Đây là kết quả về chính đồng chí, nên chỉ ghi được khi người xác nhận đã ký.",
        "This result is about you, so it can be recorded only when the second person has signed it."
    );

    /// <summary>Returns who may have a duty, in order: the person whom the form names for it, then the stand-in.</summary>
    internal static IEnumerable<PersonId> CandidatesFor(string duty, StepContext context) =>
        ((string[])[duty, GradedFields.StandIn])
            .Select(field => GradedFields.PersonIn(context.Typed, field))
            .OfType<PersonId>()
            .Where(person => person != context.Concerned);

    /// <summary>Gives the duties of the person concerned to the stand-in, and leaves the counting to the other tellers.</summary>
    internal static void ReplacePersonConcerned(JsonObject form, StepContext context)
    {
        if (context.Concerned is not { } concerned)
            return;
        foreach (var duty in Duties.Where(duty => GradedFields.PersonIn(context.Typed, duty) == concerned))
            if (HolderOf(duty, context) is { } standIn)
                form[duty] = standIn.Value;

        var tellers = TellersIn(context.Typed);
        if (
            form[GradedFields.Tellers] is not JsonArray rows
            || tellers.All(teller => teller is null || teller == concerned)
        )
            return;
        for (var index = tellers.Length - 1; index >= 0; index--)
            if (tellers[index] == concerned)
                rows.RemoveAt(index);
    }

    /// <summary>Returns who has a duty in this case. Null: the form names nobody who may have it.</summary>
    internal static PersonId? HolderOf(string duty, StepContext context) =>
        GradedFields.PersonIn(context.Typed, duty) is null
            ? null
            : CandidatesFor(duty, context).Cast<PersonId?>().FirstOrDefault();

    /// <summary>
    /// Whether a form may suggest this person for a duty. On a shared sheet, the person concerned may be suggested,
    /// because they have the duty for the other rows.
    /// </summary>
    internal bool MaySuggest(HumanStep step, string duty, Value person)
    {
        if (duty == SecondPerson && person.Whole == By.Person?.Value)
            return false;
        return step.ListsEverybody || person.Whole != Concerned?.Value;
    }

    /// <summary>Checks that a form gives no duty to the person concerned, or to anybody else who is involved.</summary>
    internal void Check(HumanStep step, JsonElement form, Errors errors)
    {
        Run.Involvement.CheckInvolved(step, form, errors);
        if (Concerned is not { } concerned || step is { IsConfirmed: false, IsMeeting: false })
            return;
        var name = State.Subject.Name;
        var barred = new Text(
            $"Đồng chí {name} là người được xét nên không chủ trì, ghi biên bản, kiểm phiếu hay xác nhận phần này.",
            $"{name} is the person concerned, and cannot chair this vote, take its minutes, count it or confirm it."
        );
        var advice = step.Field(GradedFields.StandIn) is null
            ? new Text("Đề nghị chọn người khác.", "Choose someone else.")
            : new Text("Đề nghị chọn một người khác làm người thay.", "Choose someone else as the stand-in.");
        foreach (var duty in Duties.Where(duty => GradedFields.PersonIn(form, duty) == concerned))
            Refuse(duty, advice);
        if (GradedFields.PersonIn(form, Teller) == concerned)
            Refuse(Teller, new("Đề nghị chọn người khác.", "Choose someone else."));
        foreach (var (index, _) in TellersIn(form).Index().Where(teller => teller.Item == concerned))
            Refuse(
                $"{GradedFields.Tellers}[{index}].{GradedFields.Member}",
                new("Đề nghị ghi thêm người kiểm phiếu thứ hai.", "Add a second teller.")
            );

        void Refuse(string path, Text whatToDo)
        {
            if (!errors.Has(path))
                errors.Add(path, new($"{barred.Vi} {whatToDo.Vi}", $"{barred.En} {whatToDo.En}"));
        }
    }

    /// <summary>
    /// Decides what becomes of a vote that the person concerned has typed, as on a sheet that lists everybody. The stand-in
    /// enters it. If the stand-in has no account or confirms it, the typed figures count, but never unconfirmed.
    /// </summary>
    /// <returns>who must enter the vote; null: the actor enters it</returns>
    internal PersonId? WhoEntersInstead(HumanStep step, CompleteWorkItem done, JsonElement form, Errors errors)
    {
        if (!IsAboutActor || !step.IsConfirmed)
            return null;
        RefuseUnless(done is { Sitting: null, FromPaper: null }, Refusal.PersonConcerned);
        var second = GradedFields.PersonIn(form, SecondPerson);
        if (
            GradedFields.PersonIn(form, GradedFields.StandIn) is { } standIn
            && standIn != Concerned
            && standIn != second
            && Facts.HasAccount(standIn)
        )
            return standIn;
        var isUnconfirmed = Value.TextAt(form, PaperConfirmation.Id) == PaperConfirmation.NotGiven;
        if (isUnconfirmed && !errors.Has(PaperConfirmation.Id))
            errors.Add(PaperConfirmation.Id, NeedsSignature);
        return null;
    }

    /// <summary>Gives the task to the stand-in, whose form starts with what was typed.</summary>
    internal Accepted PassOn(WorkItem item, PersonId standIn, CompleteWorkItem done)
    {
        var assignee = Run.Assignment.RequireAssignable(item, standIn);
        Emit(
            new WorkItemAssigned(item.Id, "reassigned", [assignee], null, null, PassedToStandInReason)
            {
                Prefill = done.Data,
            }
        );
        if (done.Comment.TrimOrNull() is { } comment)
            Emit(new CommentAdded(comment));
        var explanation = new Text(
            $"Đây là kết quả về chính đồng chí, nên đã chuyển cho đồng chí {assignee.Name} nhập.",
            $"This result is about you, so it was passed to {assignee.Name} to enter."
        );
        return Accept(new Answer(null, explanation));
    }

    /// <summary>An earlier release let a count wait for the person concerned. They can only return it.</summary>
    internal void RequireRightToConfirm() => RefuseUnless(!IsAboutActor, CannotConfirmVoteAboutSelf);

    private bool IsAboutActor => By.Person is not null && By.Person == Concerned;

    private static PersonId?[] TellersIn(JsonElement form) =>
        form.Property(GradedFields.Tellers) is { ValueKind: JsonValueKind.Array } rows
            ? [.. rows.EnumerateArray().Select(row => GradedFields.PersonIn(row, GradedFields.Member))]
            : [];
}
