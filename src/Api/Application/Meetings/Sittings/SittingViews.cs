using System.Text.Json.Serialization;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Running;

namespace Procedures.Api.Application.Meetings.Sittings;

/// <summary>A vote that is on an agenda, or may be put on one.</summary>
/// <param name="Id">the id of its task</param>
/// <param name="Number">the number of its case</param>
/// <param name="Matter">the name of its procedure</param>
public sealed record SittingItemView(WorkItemKey Id, string Number, string Matter, string Name)
{
    /// <summary>Its number on the agenda. A restricted item comes before the item with this number. Null: it is not on the agenda.</summary>
    public int? Position { get; init; }

    /// <summary>adopted, rejected, no-quorum, put-off, open or skipped; null before the sitting.</summary>
    public string? Fate { get; init; }
    public string? Result { get; init; }
    public string? Note { get; init; }

    /// <summary>What looks wrong in an item whose result is not recorded yet, such as the order of its dates.</summary>
    [JsonIgnore]
    public string? Warning { get; init; }

    /// <summary>For a waiting vote: the bodies that may be chosen to take it.</summary>
    public IReadOnlyList<string> Bodies { get; init; } = [];

    /// <summary>The item is ticked on a new agenda. Ratings are not, because there are hundreds of them and they have their own list.</summary>
    [JsonIgnore]
    public bool IsProposed { get; init; }

    internal static SittingItemView From(AgendaItem item, ViewContext context) =>
        new(item.Key(), item.Number, context.Say(item.Matter), context.Names().InCaseName(item.Subject, item.Name));

    internal SittingItemView WithResult(ItemResult? result, ViewContext context) =>
        this with
        {
            Fate = result?.Fate,
            Result = result?.Words.In(context.Language),
            Note = result?.Note?.In(context.Language) ?? Note,
            Warning = result?.Warning?.In(context.Language),
        };
}

/// <summary>The agenda of a sitting, as far as the viewer may see it.</summary>
/// <param name="Restricted">the restricted items to which the viewer has access</param>
public sealed record SittingAgendaView(
    CaseReference Case,
    string Body,
    DateOnly? Day,
    IReadOnlyList<SittingItemView> Items,
    IReadOnlyList<SittingItemView> Restricted
)
{
    /// <summary>The results are written into the cases.</summary>
    public required bool IsRecorded { get; init; }

    /// <summary>False for a meeting that has no agenda of cases, and only took the votes that waited for it.</summary>
    [JsonIgnore]
    public bool IsSitting { get; init; }

    /// <summary>The viewer may add items.</summary>
    public required bool MayAdd { get; init; }

    /// <summary>The invitation was sent, so a new item needs a reason.</summary>
    public required bool NeedsReason { get; init; }
}

/// <summary>The votes that the viewer may put on an agenda.</summary>
public sealed record WaitingVotesView(IReadOnlyList<SittingItemView> Items, IReadOnlyList<SittingItemView> Restricted);

/// <summary>What the forms of a sitting show beside their fields.</summary>
/// <param name="Body">the body that the workflow names</param>
/// <param name="Typed">the rows of items in the viewer's draft; null: there are none</param>
public sealed record SittingFormView(string Body, JsonElement? Typed)
{
    /// <summary>At the step of the agenda: the votes to choose from. Those with a position are chosen.</summary>
    public IReadOnlyList<SittingItemView>? Waiting { get; init; }

    /// <summary>While the result is typed: the items in their order.</summary>
    public IReadOnlyList<ItemFormView>? Items { get; init; }

    /// <summary>While the result of a meeting without an agenda is typed: the votes that wait for it.</summary>
    public IReadOnlyList<ItemFormView>? Votes { get; init; }

    /// <summary>In the form of a correction: where the rest of the meeting is corrected.</summary>
    [JsonIgnore]
    public IReadOnlyList<MeetingPartView> OtherRecords { get; init; } = [];
}

/// <summary>A step of another case that holds a part of a meeting: its roll, or the count of one vote.</summary>
/// <param name="Words">what it holds</param>
/// <param name="Name">the number and name of its case</param>
public sealed record MeetingPartView(CaseId Case, string Step, string Words, string Name);

/// <summary>One item in the form of the result.</summary>
/// <param name="Way">how the sitting treats the item: one of <see cref="ItemTreatments"/></param>
public sealed record ItemFormView(SittingItemView Item, string Way)
{
    public bool FitsBlock { get; init; }
    public bool IsGraded { get; init; }

    /// <summary>The member of the body whom the case is about.</summary>
    public string? Concerned { get; init; }

    /// <summary>How many votes it needs, in words.</summary>
    public string? Needs { get; init; }
    public IReadOnlyList<FieldView> Fields { get; init; } = [];
}
