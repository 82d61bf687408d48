using Procedures.Api.Application.Cases.Forms;

namespace Procedures.Api.Application.Rules;

/// <param name="Id">rule, competence, post, template, mail …</param>
/// <param name="Count">how many items of this kind there are</param>
/// <param name="New">the label of the button that adds an item; null if there is no such button</param>
public sealed record OverrideKindView(
    string Id,
    string Name,
    int Count,
    string? New,
    IReadOnlyList<OptionView> Variants
);

/// <summary>An item of the list, with its content today.</summary>
/// <param name="Own">the office created or overrode it</param>
/// <param name="Changed">a later release changed the shipped content that the office overrode</param>
public sealed record OverrideItemView(
    string Kind,
    string Key,
    string Name,
    string? Short,
    DateOnly? From,
    DateOnly? To,
    string? Basis,
    string? State,
    bool Own,
    bool Changed,
    IReadOnlyList<OverrideUseView> Uses
)
{
    /// <summary>The text that has replaced its basis, so that the value needs review. Null if it needs none.</summary>
    public string? ReplacedBy { get; init; }
}

/// <summary>A procedure that uses the item, and how many of its cases are running.</summary>
public sealed record OverrideUseView(
    string Procedure,
    string Name,
    IReadOnlyList<string> Steps,
    IReadOnlyList<string> Papers,
    int Running
);

/// <summary>An item's content during one period.</summary>
/// <param name="Holds">it is in force today</param>
/// <param name="Entry">who entered it; null: it comes with the program</param>
public sealed record OverridePeriodView(
    DateOnly? From,
    DateOnly? To,
    string Words,
    string? Short,
    string? Basis,
    string? State,
    string? Note,
    bool Holds,
    JsonElement Content,
    OverrideEntryView? Entry
);

/// <param name="Words">its content; null: the shipped content applies again</param>
public sealed record OverrideEntryView(
    int Number,
    DateOnly From,
    DateOnly? To,
    string? Words,
    string Reason,
    string By,
    DateTimeOffset At
)
{
    /// <summary>
    /// How the entry differs from the content that it replaced. Only for long texts, whose summary may not show the
    /// difference.
    /// </summary>
    [System.Text.Json.Serialization.JsonIgnore]
    public IReadOnlyList<string> Changes { get; init; } = [];
}

/// <param name="Stretches">its periods, the latest first</param>
/// <param name="Tables">its rows as they apply today</param>
/// <param name="HasShipped">the item has shipped content</param>
/// <param name="Entries">all entries, including replaced ones, the latest first</param>
public sealed record OverrideDetailView(
    OverrideItemView Item,
    IReadOnlyList<OverridePeriodView> Stretches,
    IReadOnlyList<OverrideEntryView> Entries,
    bool MayChange,
    bool HasShipped,
    IReadOnlyList<OverrideTableView> Tables
);

/// <summary>The document that is the legal basis of an entry.</summary>
public sealed record BasisRequest(string? Type, string? Issuer, string? Number, string? Date, string? Article);

/// <summary>The office's own version of a rule, template or other item. Days are written as 2026-09-01.</summary>
/// <param name="To">the last day; null: until the next period begins, including one that is already known</param>
/// <param name="Open">it also replaces the periods that begin later</param>
/// <param name="Shipped">return to the shipped content; nothing is typed</param>
/// <param name="Typed">the fields of its form</param>
/// <param name="Seen">the number of the item's last entry that you have seen; null: do not check</param>
public sealed record OverrideRequest(
    string? From,
    string? To,
    bool Open,
    bool Shipped,
    JsonElement? Typed,
    BasisRequest? Basis,
    string? State,
    string? Reason,
    int? Seen
);

/// <summary>What an entry would do.</summary>
/// <param name="Before">the content that would apply on its first day without the entry</param>
/// <param name="Until">last day; null: it stays open</param>
/// <param name="Next">what begins after it</param>
/// <param name="Running">open cases of the procedures that use it</param>
/// <param name="There">how many of them are at a step that uses it</param>
/// <param name="Moves">deadlines whose due date changes</param>
/// <param name="Problems">the new problems that the checks would find in these procedures</param>
public sealed record OverridePreview(
    string? Before,
    string? After,
    DateOnly From,
    DateOnly? Until,
    string? Next,
    bool Past,
    int Running,
    int There,
    IReadOnlyList<OverrideCaseView> Cases,
    int MovedDeadlines,
    IReadOnlyList<OverrideMoveView> Moves,
    IReadOnlyList<OverrideProblemView> Problems
);

/// <param name="Step">the current step, if it uses the item; null if only a later or earlier step does</param>
/// <param name="Change">what changes for this case in particular: who decides</param>
public sealed record OverrideCaseView(
    string Case,
    string Number,
    string Subject,
    string Organisation,
    string Procedure,
    string? Step,
    string? Change
);

public sealed record OverrideMoveView(
    string Case,
    string Number,
    string Subject,
    string Deadline,
    bool Statutory,
    DateOnly From,
    DateOnly To,
    bool BecomesOverdue
);

/// <param name="Blocks">the procedure could not be published like this</param>
public sealed record OverrideProblemView(string Procedure, string Sentence, bool Blocks);
