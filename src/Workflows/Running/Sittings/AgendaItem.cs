using System.Text.Json.Serialization;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>A vote of another case on the agenda of a sitting. A restricted vote is never an item: its own case records its place.</summary>
/// <param name="Number">the number of its case</param>
/// <param name="Matter">the name of its procedure</param>
/// <param name="Name">what its case is called</param>
public sealed record AgendaItem(CaseId Case, int WorkItem, string Number, Text Matter, string Name)
{
    /// <summary>The maximum number of items on one agenda.</summary>
    public const int MaxPerAgenda = 300;

    /// <summary>The person whom its case is about, so that namesakes can be told apart.</summary>
    public PersonId? Subject { get; init; }

    /// <summary>Why it was added after the invitation.</summary>
    public string? LateReason { get; init; }

    /// <summary>What was typed for it: its <see cref="ItemTreatments"/> and its counts.</summary>
    public JsonElement? Entry { get; init; }

    public ItemResult? Result { get; init; }

    /// <summary>Its number in the meeting's form; null: its position on the agenda.</summary>
    public int? Place { get; init; }

    /// <summary>It was adopted without objection, so its count follows the roll.</summary>
    public bool WithoutObjection { get; init; }

    /// <summary>Its vote is recorded in its case.</summary>
    [JsonIgnore]
    public bool IsVoted => this is { Entry: null, Result.HadQuorum: true };

    public int PlaceAt(int index) => Place ?? index + 1;
}

/// <summary>How a sitting deals with an item.</summary>
public static class ItemTreatments
{
    /// <summary>The field of an entry that says how the item is dealt with.</summary>
    public const string Field = "way";

    public const string Block = "block",
        Separate = "own",
        PutOff = "put-off",
        NotCalled = "not-called";
}

/// <summary>The sitting at which a vote is, or was, taken.</summary>
/// <param name="Number">the number of the sitting's case</param>
/// <param name="Item">the vote's number on the agenda. A restricted vote comes before the item with this number</param>
public sealed record SittingLink(CaseId Case, string Number, int Item);

/// <summary>A sitting calls one of its items.</summary>
/// <param name="Form">the sitting's own form, with its day, its people and its roll</param>
public sealed record SittingCall(SittingLink Link, Seat Seat, JsonElement Form);
