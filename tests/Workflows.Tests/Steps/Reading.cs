using System.Collections.Frozen;
using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Steps;
using Procedures.Votes;

namespace Procedures.Workflows.Tests.Steps;

/// <summary>A kind of step that exists only to test the engine's extension points. A reading is announced, then held with a quorum.</summary>
public sealed record Reading(string Id, Text Label) : HumanStep(Id, Label)
{
    public const string Announce = "announce",
        Read = "read",
        Heard = "heard",
        TooFew = "no-meeting";

    public override string Kind => "reading";
    public required string Quorum { get; init; }
    private static VotingBody Cell => new(VotingBody.CellMeeting, Places.Cell);

    internal override ImmutableArray<Part> KindParts =>
        [
            new(Announce, new("Thông báo", "Announcement"))
            {
                Fields =
                [
                    new("plannedOn", FieldType.Date, new("Ngày đọc", "Day of the reading"))
                    {
                        Required = true,
                        Future = true,
                    },
                ],
            },
            new(Read, new("Đọc", "Reading"))
            {
                EventDate = "readOn",
                Fields =
                [
                    new("readOn", FieldType.Date, new("Ngày đọc", "Read on")) { Required = true },
                    new("listeners", FieldType.Number, new("Số người nghe", "Listeners"))
                    {
                        Required = true,
                        Min = 0,
                        Whole = true,
                    },
                ],
            },
        ];

    internal override Seat? Seat(StepContext look) => look.Seat(Cell);

    public override ImmutableArray<RecordPath> Paths =>
        [new("needed", RecordPath.Number, new("Số người cần có", "Listeners needed"))];
    public override IEnumerable<Use> Uses => Use.Rule<ThresholdRule>("quorum", Quorum);

    internal override JsonObject Prefill(StepContext look) =>
        look.Part!.Id == Announce ? [] : new() { ["readOn"] = look.Values.GetValue($"{Id}.plannedOn").ToJson() };

    internal override JsonObject Example(StepContext look) =>
        look.Part!.Id == Announce ? [] : new() { ["listeners"] = look.Base(Cell, Attendance.Unknown).Size };

    internal override OfferedSheet? Offer(StepContext look) =>
        look.Part!.Id == Announce
            ? null
            : new() { Numbers = [new("needed", new("Cần có mặt", "Must be present"), Needed(look))] };

    internal override Settled? Settle(StepContext look, JsonElement data, Errors errors)
    {
        if (look.Part!.Id == Announce)
            return Settled.ContinueWithPart(Read);
        var came = Value.GetValue(data, "listeners").Whole ?? 0;
        var needed = Needed(look);
        if (came > look.Base(Cell, Attendance.Unknown).Size)
            errors.Add("listeners", new("Số người nghe nhiều hơn số đảng viên.", "More listeners than members."));
        return errors.IsEmpty
            ? new(came < needed ? TooFew : Heard, new($"Có mặt {came}, cần {needed}", $"{came} came, {needed} needed"))
            {
                TookPlace = came >= needed,
                Record = Settled.SerializeRecord(new { needed }),
            }
            : null;
    }

    private int Needed(StepContext look) =>
        look.Rule(Quorum).Threshold.Threshold.VotesNeeded(look.Base(Cell, Attendance.Unknown).Size);
}

internal static class ReadingKind
{
    public static readonly StepKind Kind = new(
        "Procedures.Reading",
        new("Đọc trước chi bộ", "Reading"),
        new("Đọc một văn bản trước chi bộ.", "A text is read to a cell."),
        (activity, id, label) =>
            StepReader.ReadHumanStep(
                activity,
                new Reading(id, label) { Quorum = activity["quorum"].Input.RequiredText("quorum") },
                Kind!
            )
    )
    {
        IsHuman = true,
        Outcomes =
        [
            new(Reading.Heard, new("Đã đọc", "Heard")) { Computed = true },
            new(Reading.TooFew, new("Không đủ điều kiện họp", "No quorum")) { Computed = true, ReturnsToItself = true },
        ],
        Ports = StepKind.Overdue,
        Inputs = [.. StepKind.HumanInputs, StepKind.OutcomesInput],
    };

    /// <summary>The definition with a reading in the place of a drawn step.</summary>
    public static Definition WithReading(this Definition definition, string id, string json = "{}")
    {
        var activity = JsonNode.Parse(json)!.AsObject();
        activity["quorum"] = "quorum.cell";
        activity["who"] = new JsonArray(new JsonObject { ["role"] = "cell-secretary", ["of"] = "cell" });
        var step = (HumanStep)
            Kind.Read(new Source(JsonSerializer.SerializeToElement(activity), "$", [], id), id, definition[id].Label);
        return definition with
        {
            Nodes = definition
                .Nodes.ToDictionary(
                    node => node.Key,
                    node => node.Key == id ? step.WithReturnTargets(definition.Lines) : node.Value
                )
                .ToFrozenDictionary(),
        };
    }
}
