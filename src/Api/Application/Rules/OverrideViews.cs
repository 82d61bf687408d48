using System.Text.Json;
using Procedures.Api.Application.WorkItems;

namespace Procedures.Api.Application.Rules;

/// <param name="Id">rule, competence, post, template, mail …</param>
/// <param name="Count">how many things there are of it</param>
/// <param name="New">what its button for a new one says; null: there is none</param>
public sealed record OverrideKindView(
    string Id,
    string Name,
    int Count,
    string? New,
    IReadOnlyList<OptionView> Variants
);

/// <summary>A thing of the list: what it says today.</summary>
/// <param name="Own">the office wrote it, or something over what comes with the program</param>
/// <param name="Changed">a later release brought something else than that over which the office wrote</param>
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
);

/// <summary>A procedure that uses it, and how many of its cases run.</summary>
public sealed record OverrideUseView(
    string Procedure,
    string Name,
    IReadOnlyList<string> Steps,
    IReadOnlyList<string> Papers,
    int Running
);

/// <summary>What it says from a day to a day.</summary>
/// <param name="Holds">it holds today</param>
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

/// <param name="Words">what it says; null: what comes with the program holds again</param>
public sealed record OverrideEntryView(
    int Number,
    DateOnly From,
    DateOnly? To,
    string? Words,
    string Reason,
    string By,
    DateTimeOffset At
);

/// <param name="Stretches">the latest first</param>
/// <param name="Tables">the rows that it holds today</param>
/// <param name="HasShipped">something of it comes with the program</param>
/// <param name="Entries">everything that was entered, also what was replaced, the latest first</param>
public sealed record OverrideDetailView(
    OverrideItemView Item,
    IReadOnlyList<OverridePeriodView> Stretches,
    IReadOnlyList<OverrideEntryView> Entries,
    bool MayChange,
    bool HasShipped,
    IReadOnlyList<OverrideTableView> Tables
);

/// <summary>The document that something stands on.</summary>
public sealed record BasisRequest(string? Type, string? Issuer, string? Number, string? Date, string? Article);

/// <summary>Something that somebody wants to enter. Days as 2026-09-01.</summary>
/// <param name="To">last day; null: until something else begins, that which is known already too</param>
/// <param name="Open">it also covers what is to begin later</param>
/// <param name="Shipped">what comes with the program shall hold again; nothing is typed</param>
/// <param name="Typed">the fields of its form</param>
/// <param name="Seen">the number of the last entry about it that the writer knew; null: he did not look</param>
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
/// <param name="Before">what holds on its first day now</param>
/// <param name="Until">last day; null: it stays open</param>
/// <param name="Next">what begins after it</param>
/// <param name="Running">open cases of the procedures that use it</param>
/// <param name="There">those that stand at a step that uses it</param>
/// <param name="Moves">deadlines that get another day</param>
/// <param name="Problems">what the checks find in these procedures then, and do not find now</param>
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

/// <param name="Step">the step that waits and uses it; null: it does so later, or did so before</param>
/// <param name="Change">what becomes different for it alone: who decides</param>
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
