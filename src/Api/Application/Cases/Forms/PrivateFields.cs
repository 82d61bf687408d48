using Procedures.Definitions;
using Procedures.Guarding;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.Forms;

/// <summary>Identity numbers and the like are shown to the person who recorded them and to those who have work in the case now. Other viewers do not need them.</summary>
internal static class PrivateFields
{
    public static bool MaySee(PersonId viewer, PersonId? recordedBy, CaseState @case) =>
        recordedBy == viewer
        || @case.WorkItems.Values.Any(item => item.Assignees.Any(assignee => assignee.Person == viewer));

    public static ImmutableArray<Field> Visible(ImmutableArray<Field> fields, bool seesPrivate) =>
        seesPrivate || !HasPrivateField(fields)
            ? fields
            :
            [
                .. fields
                    .Where(field => !field.Private)
                    .Select(field => field with { Fields = Visible(field.Fields, seesPrivate) }),
            ];

    /// <summary>Returns the recorded data. Private values are removed unless the viewer may see them.</summary>
    public static JsonElement Visible(JsonElement data, ImmutableArray<Field> fields, bool seesPrivate) =>
        seesPrivate || data.ValueKind != JsonValueKind.Object || !HasPrivateField(fields)
            ? data
            : JsonSerializer.SerializeToElement(WithoutPrivateValues(data, fields));

    /// <summary>
    /// Removes private values from an event: from sent data, from prefilled forms, and from saved earlier states of the case.
    /// </summary>
    public static CaseEvent Visible(CaseEvent @event, Definition definition, PersonId viewer, CaseState @case) =>
        @event switch
        {
            WorkItemCompleted done => done with
            {
                Data = Visible(done.Data, FieldsOf(done.Step, definition), MaySee(viewer, done.By, @case)),
                Record = VisibleRecord(done.Record, done.Step, definition, MaySee(viewer, done.By, @case)),
            },
            // a later version of the workflow may have made a sent value private
            DataSent sent when sent.Fields.Any(field => OutgoingContent.IsRestricted(definition, field.Path)) =>
                sent with
                {
                    Values = CaseJson.Empty,
                },
            WorkItemOpened opened => opened with { Item = Visible(opened.Item, definition, viewer, @case) },
            WorkItemRedrawn redrawn => redrawn with { Item = Visible(redrawn.Item, definition, viewer, @case) },
            WrittenRoundChanged changed => changed with { Item = Visible(changed.Item, definition, viewer, @case) },
            StepCorrected corrected => Visible(corrected, definition, viewer, @case),
            CorrectionProposed proposed => proposed with
            {
                Correction = Visible(proposed.Correction, definition, viewer, @case),
            },
            TakenBack takenBack => takenBack with { Before = Visible(takenBack.Before, definition, viewer, @case) },
            CaseRewound rewound => rewound with { Before = Visible(rewound.Before, definition, viewer, @case) },
            CaseReopened reopened => reopened with { Before = Visible(reopened.Before, definition, viewer, @case) },
            MigrationUndone undone => undone with { Before = Visible(undone.Before, definition, viewer, @case) },
            _ => @event,
        };

    private static StepCorrected Visible(
        StepCorrected corrected,
        Definition definition,
        PersonId viewer,
        CaseState @case
    )
    {
        var fields = FieldsOf(corrected.Step, definition);
        var seesPrivate = MaySee(viewer, @case.Visits.GetValueOrDefault(corrected.Step)?.By, @case);
        return corrected with
        {
            Before = Visible(corrected.Before, fields, seesPrivate),
            Data = Visible(corrected.Data, fields, seesPrivate),
            Record = VisibleRecord(corrected.Record, corrected.Step, definition, seesPrivate),
        };
    }

    private static CaseState Visible(CaseState before, Definition definition, PersonId viewer, CaseState @case)
    {
        var visits = before.Visits;
        foreach (var (step, visit) in before.Visits)
        {
            var data = Visible(visit.Data, FieldsOf(step, definition), MaySee(viewer, visit.By, @case));
            var record = VisibleRecord(visit.Record, step, definition, MaySee(viewer, visit.By, @case));
            visits = visits.SetItem(step, visit with { Data = data, Record = record });
        }
        var items = before.WorkItems;
        foreach (var item in before.WorkItems.Values)
            items = items.SetItem(item.Id, Visible(item, definition, viewer, @case));
        return before with { Visits = visits, WorkItems = items };
    }

    /// <summary>A task without private values, and without the written answers of other members.</summary>
    private static WorkItem Visible(WorkItem item, Definition definition, PersonId viewer, CaseState @case)
    {
        var fields = FieldsOf(item.Step, definition);
        var seesPrivate = MaySee(viewer, null, @case);
        if (item.Prefill is { } prefill)
            item = item with { Prefill = Visible(prefill, fields, seesPrivate) };
        if (item.InWriting is not { } round)
            return item;
        var visibleRound = round with
        {
            Form = Visible(round.Form, fields, seesPrivate),
            Members = [.. round.Members.Select(member => round.ShownTo(viewer, member))],
        };
        return item with { InWriting = visibleRound };
    }

    public static ImmutableArray<Field> FieldsOf(string step, Definition definition) =>
        definition.Nodes.GetValueOrDefault(step) is HumanStep human ? StepDay.AddTo(human, definition).Fields : [];

    private static JsonElement? VisibleRecord(
        JsonElement? record,
        string step,
        Definition definition,
        bool seesPrivate
    ) =>
        !seesPrivate && definition.Nodes.GetValueOrDefault(step) is HumanStep { HasPrivateRecord: true }
            ? null
            : record;

    private static bool HasPrivateField(ImmutableArray<Field> fields) =>
        fields.Any(field => field.Private || HasPrivateField(field.Fields));

    private static JsonNode? WithoutPrivateValues(JsonElement data, ImmutableArray<Field> fields)
    {
        if (data.ValueKind == JsonValueKind.Array)
            return new JsonArray([.. data.EnumerateArray().Select(row => WithoutPrivateValues(row, fields))]);
        if (data.ValueKind != JsonValueKind.Object)
            return JsonNode.Parse(data.GetRawText());
        var visible = new JsonObject();
        foreach (var property in data.EnumerateObject())
        {
            var field = fields.FirstOrDefault(candidate => candidate.Id == property.Name);
            if (field is { Private: true })
                continue;
            visible[property.Name] =
                field is null || field.Fields.IsEmpty
                    ? JsonNode.Parse(property.Value.GetRawText())
                    : WithoutPrivateValues(property.Value, field.Fields);
        }
        return visible;
    }
}
