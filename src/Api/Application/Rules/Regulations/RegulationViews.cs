using System.ComponentModel.DataAnnotations;
using Procedures.Api.Application.Rules.Regulations.Matching;
using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Application.Rules.Regulations;

/// <summary>What is known about an uploaded text. Days are written as 2026-09-01.</summary>
/// <param name="Date">the day on which it was issued</param>
/// <param name="Replaces">the number and date of the text that it replaces: "294-QĐ/TW, 26-5-2025"</param>
/// <param name="Type">such as "Quy định"; null: the type of the replaced text</param>
/// <param name="Issuer">null: the issuer of the replaced text</param>
public sealed record RegulationRequest(
    string? Number,
    string? Date,
    string? FirstDay,
    string? Replaces,
    string? Type,
    string? Issuer
);

/// <param name="State">ready. A text that an earlier release has stored may also be reading, unreadable or secret</param>
/// <param name="Pages">null while it is unknown</param>
/// <param name="BlankPages">pages without text, such as scanned ones</param>
public sealed record RegulationView(
    string Id,
    string Number,
    DateOnly Date,
    DateOnly FirstDay,
    string? Replaces,
    string State,
    int PagesRead,
    int? Pages,
    int BlankPages
)
{
    /// <summary>Such as "Quy định".</summary>
    public string Type { get; init; } = "";
    public string Issuer { get; init; } = "";

    internal static RegulationView From(StoredRegulation stored)
    {
        var (id, edition, replaces) = stored;
        return new(
            id,
            edition.Number,
            edition.Date,
            edition.FirstDay,
            replaces?.ToString(),
            stored.State,
            stored.Pages,
            stored.State == StoredRegulation.Ready ? stored.Pages : null,
            stored.BlankPages
        )
        {
            Type = edition.Type,
            Issuer = edition.Issuer,
        };
    }
}

/// <summary>
/// The values that are based on a regulation, each with its passage. Both lists are empty until the text is ready.
/// </summary>
/// <param name="Values">those of the procedures in use come first</param>
/// <param name="UnusedLimits">time limits in the text that match no value</param>
public sealed record RegulationCheckView(
    RegulationView Regulation,
    IReadOnlyList<CheckedValueView> Values,
    IReadOnlyList<UnusedLimitView> UnusedLimits
);

/// <param name="Item">the key of the rule: "admission.decide"</param>
/// <param name="Now">its quantity in words; null if it is not a number</param>
/// <param name="InText">the quantity that its passage seems to give it</param>
/// <param name="Passage">the index of the suggested clause</param>
/// <param name="Clause">the citation of that clause, guessed from the numbering in the text</param>
public sealed record CheckedValueView(
    string Item,
    string Words,
    MatchResult Result,
    string? Now,
    string? InText,
    int? Passage,
    string? Clause
)
{
    /// <summary>Its present legal basis: "điểm 4.3.1, 294-QĐ/TW, 26-5-2025".</summary>
    public string? Basis { get; init; }

    /// <summary>For a decision: the clause that it cites already in this text, or else the suggested one.</summary>
    public string? ProposedClause { get; init; }

    /// <summary>The value was changed to follow this text, but the change starts before the text is in force.</summary>
    public bool BeginsEarly { get; init; }

    /// <summary>confirmed, changed or kept; null while nobody has decided.</summary>
    public string? Decision { get; init; }

    /// <summary>The procedures that use it.</summary>
    public IReadOnlyList<string> Procedures { get; init; } = [];
    public bool IsInUse { get; init; }

    /// <summary>The value cites no text. It is listed because its words match a passage of this one.</summary>
    public bool IsAssumed { get; init; }

    /// <summary>Whether its passage differs from that in the earlier text; null if that text was not uploaded.</summary>
    public bool? HasPassageChanged { get; init; }
}

/// <param name="Passage">the index of its clause</param>
public sealed record UnusedLimitView(string Limit, int Passage, string Clause, string Before, string After);

/// <summary>A clause, cut into parts where a quantity begins or ends.</summary>
/// <param name="IsMain">false for the clauses that are shown around it</param>
public sealed record ClauseView(
    int Index,
    string Label,
    string Marker,
    int Page,
    bool IsMain,
    IReadOnlyList<TextPartView> Parts
);

/// <param name="Quantity">its position among the quantities of the clause; null for other text</param>
public sealed record TextPartView(string Text, int? Quantity = null);

/// <summary>Words that stayed, were removed or were added.</summary>
public sealed record ChangedWordsView(string Text, LineChange Change);

/// <param name="Decision">confirm: the passage gives this value; take: use the passage's quantity; keep: change nothing</param>
/// <param name="Passage">the index of a clause; null: the suggested one</param>
/// <param name="Quantity">the position of a quantity in that clause; null: the suggested one</param>
public sealed record ValueDecision(string? Item, string? Decision, int? Passage = null, int? Quantity = null)
{
    public const string Confirm = "confirm",
        Take = "take",
        Keep = "keep";

    /// <summary>
    /// The clause that the value will cite: "điểm 4.3.1". Empty: the text as a whole. Null: the clause that it cites
    /// already in this text, if any.
    /// </summary>
    public string? Clause { get; init; }
}

public sealed record DecisionsRequest([Required] IReadOnlyList<ValueDecision?>? Decisions);
