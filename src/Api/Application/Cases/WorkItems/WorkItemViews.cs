using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>Shows a task with its form to a viewer. Pure: state, workflow, the engine's offer and the viewer's draft go in.</summary>
public static class WorkItemViews
{
    public static WorkItemView Build(
        CaseState @case,
        WorkItem item,
        Definition definition,
        Offer offer,
        FormDraft? draft,
        bool withExamples,
        IReadOnlySet<string> hiddenSteps,
        ViewContext context
    )
    {
        var withNames = WithNamesOfRows(offer, context);
        return new OpenWorkItem(@case, item, definition, offer, withNames).ToView(draft, withExamples, hiddenSteps);
    }

    private static ViewContext WithNamesOfRows(Offer offer, ViewContext context)
    {
        if (offer.Sheet is not { } sheet)
            return context;
        var people = sheet.Rows.SelectMany(list => list.Rows).Where(row => row.Person is not null);
        var names = people.Select(row => KeyValuePair.Create(row.Person!.Value, row.Name));
        return context with { Members = names.Concat(context.Members).DistinctBy(name => name.Key).ToDictionary() };
    }

    /// <summary>A row of a long sheet. The fields that are typed once for all rows offer the choices of the first row.</summary>
    public static WorkItemView WithChoicesOf(WorkItemView first, WorkItemView row)
    {
        return row with { Form = new FormView([.. row.Form.Fields.Select(WithChoicesOfFirst)]) };

        FieldView WithChoicesOfFirst(FieldView field)
        {
            if (row.Together?.Header.Contains(field.Id) != true)
                return field;
            var same = first.Form.Fields.FirstOrDefault(other => other.Id == field.Id);
            return same is null ? field : field with { Options = same.Options, Fields = same.Fields };
        }
    }

    internal static string StateOf(WorkItem item) =>
        item switch
        {
            { Pending: not null } => "confirm",
            { ClaimedBy: not null } => "claimed",
            _ => "open",
        };

    /// <summary>Builds a row of a long list. It takes its fields from the first row of its kind and shows its own values.</summary>
    public static WorkItemView FromFirstRow(
        WorkItemView first,
        CaseState @case,
        WorkItem item,
        Definition definition,
        OfferedLine offer,
        ViewContext context
    )
    {
        var step = StepDay.AddTo(definition.Step(item.Step), definition);
        var row = BuildSharedRow(step, item, offer.Marks, offer.Quota, context)!;
        var rowFields = FieldViews
            .Build(
                [.. step.Fields.Where(field => row.Columns.Contains(field.Id) || row.Own.Contains(field.Id))],
                new FormSources(
                    offer.Values,
                    null,
                    path =>
                        first
                            .Form.Fields.Concat(first.ToConfirm?.Sheet ?? [])
                            .FirstOrDefault(field => field.Id == path)
                            ?.Options
                        ?? [],
                    _ => true
                ),
                context
            )
            .ToDictionary(field => field.Id);
        FieldView WithRowValue(FieldView field)
        {
            if (rowFields.GetValueOrDefault(field.Id) is { } rowField)
                return rowField with
                {
                    Options = field.Options,
                    Shown = field.Shown,
                    Ballot = field.Ballot,
                    Scores = field.Scores,
                };
            var value = FieldViews.GetValue(offer.Values, field.Id);
            return value is null && field.Value is null ? field : field with { Value = value, ValueWords = null };
        }
        return first with
        {
            Id = new WorkItemKey(@case.Id, item.Id).ToString(),
            Version = item.Version,
            Case = CaseViews.Reference(@case, definition, context),
            State = StateOf(item),
            Form = new FormView([.. first.Form.Fields.Select(WithRowValue)]),
            ToConfirm = first.ToConfirm is { } entered
                ? entered with
                {
                    Sheet = [.. entered.Sheet.Select(WithRowValue)],
                }
                : null,
            Sheet = first.Sheet is { } sheet ? sheet with { Result = null } : null,
            Together = row,
            Obstacles = [],
            DevicePermit = @case.Class.IsNeedToKnow() ? null : first.DevicePermit,
            Draft = null,
            DraftVersion = null,
            Warnings = [.. offer.Warnings.Select(context.Say)],
        };
    }

    internal static SharedRowView? BuildSharedRow(
        HumanStep step,
        WorkItem item,
        IReadOnlyList<string> marks,
        OfferedQuota? quota,
        ViewContext context
    ) =>
        step.Together is not { } together || item.Together is not { } row
            ? null
            : new SharedRowView(
                row.Key.ToString(),
                [.. together.CommonFields.Where(id => step.Field(id) is not null)],
                together.Columns,
                together.List,
                row.Group,
                row.Order,
                row.PutOff
            )
            {
                Own = step.OfRow,
                Quota = quota,
                Marks =
                [
                    .. together
                        .Marks.Where(mark => marks.Contains(mark.Id))
                        .Select(mark => new RowMarkView(mark.Id, context.Say(mark.Label))),
                ],
            };

    public const string Queue = "queue",
        Lender = "lender";

    /// <summary>
    /// Returns where a claimed item goes when its assignee gives it back. Null if this person has not claimed it, or if nobody else may do
    /// it.
    /// </summary>
    public static string? GoesBackTo(WorkItem item, PersonId person) =>
        item.ClaimedBy != person ? null
        : item.DelegatedBy is not null ? Lender
        : item.Assignees.Any(assignee => assignee.Person != person) ? Queue
        : null;

    /// <summary>Work that has left the viewer's sheet: done, closed, or waiting for a second person.</summary>
    /// <param name="isDone">null: it is still open</param>
    public static WorkItemView BuildRemovedFromSheet(
        CaseState @case,
        WorkItem item,
        bool? isDone,
        Definition definition,
        ViewContext context
    )
    {
        var past = BuildFinished(@case, item, isDone == true, definition, context);
        return isDone is null
            ? past with
            {
                State = "confirm",
                Together = BuildSharedRow(definition.Step(item.Step), item, [], null, context),
            }
            : past;
    }

    /// <summary>A task that is done or closed: what it was, without a form to fill in.</summary>
    public static WorkItemView BuildFinished(
        CaseState @case,
        WorkItem item,
        bool done,
        Definition definition,
        ViewContext context
    ) =>
        new()
        {
            Id = new WorkItemKey(@case.Id, item.Id).ToString(),
            Version = item.Version,
            Case = CaseViews.Reference(@case, definition, context),
            Step = CaseLabels.Step(item.Step, definition, context),
            Why = "",
            State = done ? "done" : "closed",
            Mine = false,
            OnBehalf = false,
            Assignees = [.. item.Assignees.Select(context.Assignee)],
            ClaimedBy = null,
            Returned = null,
            Instructions = null,
            Basis = null,
            Form = new FormView(RecordedFields(@case, item, definition, context)),
            Dossier = [],
            Outcomes = [],
            Deadline = null,
            Vote = null,
            ToConfirm = null,
            Prints = false,
            DraftIsStale = false,
            Draft = null,
            DraftVersion = null,
        };

    private static IReadOnlyList<FieldView> RecordedFields(
        CaseState @case,
        WorkItem item,
        Definition definition,
        ViewContext context
    )
    {
        if (definition.Nodes.GetValueOrDefault(item.Step) is not HumanStep step)
            return [];
        if (!@case.Visits.TryGetValue(item.Step, out var visit))
            return [];
        var seesPrivateFields = PrivateFields.MaySee(context.Viewer.Person, visit.By, @case);
        var fields = PrivateFields.Visible(context.WithSafeLabels(step.Fields, @case, definition), seesPrivateFields);
        return FieldViews.Build(fields, FormSources.None with { Values = visit.Data }, context);
    }
}
