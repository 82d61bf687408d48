namespace Procedures.Definitions;

/// <summary>
/// Describes cases that are opened automatically, or suggested. Each member or organisation in scope gets one case for each period and each
/// combination of the named values.
/// </summary>
/// <param name="OfOrganisations">true: the subjects are organisations; false: they are members</param>
/// <param name="Scope">who is in scope, by the register</param>
/// <param name="Every">null: it does not recur</param>
/// <param name="On">the day from which it is opened</param>
public sealed record Opening(bool OfOrganisations, Condition Scope, Recurrence? Every, Term On)
{
    /// <summary>The planned day. With it, the first step that has its own event date must happen within the period.</summary>
    public Term? Planned { get; init; }

    /// <summary>The last day on which the case can be entered. After that it ends automatically.</summary>
    public Term? Closes { get; init; }

    /// <summary>
    /// The id of the rule that says for how many days of the period a subject must have been in scope.
    /// </summary>
    public string? MinDays { get; init; }

    /// <summary>
    /// The id of the rule that says after how many consecutive periods without an entry an alert is sent.
    /// </summary>
    public string? AlertAfter { get; init; }
    public ImmutableArray<Who> AlertTo { get; init; } = [];

    /// <summary>The values that distinguish one opening from another, besides the period.</summary>
    public ImmutableArray<Term> Once { get; init; } = [];

    /// <summary>
    /// If set, no case opens automatically. Somebody gets a suggestion, and opens the case or dismisses it. Null: the job opens the case.
    /// </summary>
    public Suggested? Suggest { get; init; }

    /// <summary>A kind of record that an office has defined. A case opens for each record that has no later record after it.</summary>
    public string? Records { get; init; }

    /// <summary>The first word of the paths that read that record.</summary>
    internal const string RecordPath = "record";

    internal static Opening? Read(Source source)
    {
        var organisations = source["organisations"];
        var scope = organisations.IsNothing ? source["members"] : organisations;
        var records = source["records"].Text;
        if (scope.IsNothing && records is null)
            source.ReportError(
                "Chưa chọn mở hồ sơ cho tổ chức nào hay đảng viên nào.",
                "Choose the organisations or members to open cases for."
            );
        if (source["on"].IsNothing)
            source["on"].ReportError("Thiếu ngày mở.", "Choose the opening date.");
        var every = ReadEvery(source["every"]);
        if (every is not null && records is not null)
            source["every"]
                .ReportError(
                    "Mở theo sổ theo dõi thì không chọn chu kỳ.",
                    "Cases opened from records cannot have a frequency."
                );
        var condition = scope.IsNothing && records is not null ? new All([]) : scope.Condition;
        var on = source["on"].Term;
        return condition is null || on is null
            ? null
            : new Opening(!organisations.IsNothing, condition, every, on)
            {
                Records = records,
                Planned = source["planned"].Term,
                Closes = source["closes"].Term,
                MinDays = source["minDays"].Text,
                AlertAfter = source["alert"]["after"].Text,
                AlertTo = StepReader.ReadWhoList(source["alert"]["to"]),
                Once = source["once"].TermList,
                Suggest = Suggested.Read(source["suggest"]),
            };
    }

    internal static Recurrence? ReadEvery(Source every)
    {
        if (every.IsNothing)
            return null;
        if (every.IsObject)
            return new Recurrence(null, every["rule"].RequiredText("rule"));
        if (Recurrence.Units.Contains(every.Text ?? ""))
            return new Recurrence(every.Text);
        every.ReportError($"Không có chu kỳ “{every.Text}”.", $"Unknown frequency “{every.Text}”.");
        return null;
    }
}

/// <summary>The suggestion for the person who decides whether to open a case.</summary>
/// <param name="Words">a text with merge fields from the future case: "{subject.name}: 5 năm liền hoàn thành xuất sắc"</param>
/// <param name="To">the recipient is the first of these posts that exists at the subject's place</param>
/// <param name="Data">what the first form of the case starts with</param>
public sealed record Suggested(Text Words, ImmutableArray<Who> To, ImmutableSortedDictionary<string, Term> Data)
{
    internal static Suggested? Read(Source source)
    {
        if (source.IsNothing)
            return null;
        if (source["vi"].IsNothing)
            source["vi"].ReportError("Thiếu câu gợi ý.", "Enter the suggestion text.");
        if (source["to"].IsNothing)
            source["to"].ReportError("Thiếu người được gợi ý.", "Choose who receives the suggestion.");
        return new(source.Label("…"), StepReader.ReadWhoList(source["to"]), source["data"].Terms);
    }
}
