using System.Runtime.CompilerServices;
using Procedures.Api.Storage.Cases.Projecting;
using Procedures.Definitions;
using Procedures.Guarding;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>Allows a browser to store what is typed into a form. Without a permit, it stores nothing.</summary>
/// <param name="PrivateFields">the ids of the fields that it must leave out</param>
/// <param name="MayPrintPrivate">the text of a paper may hold a private value</param>
/// <param name="MayCopy">it may also keep the whole page</param>
public sealed record DevicePermit(IReadOnlyList<string> PrivateFields, bool MayPrintPrivate, bool MayCopy)
{
    /// <summary>For a form that is about no case.</summary>
    public static readonly DevicePermit ForTyping = new([], MayPrintPrivate: false, MayCopy: false);

    private static readonly ConditionalWeakTable<Definition, DevicePermit> ByProcedure = [];

    /// <summary>Null if any row has no permit, or has a private field.</summary>
    public static DevicePermit? ForSheet(IReadOnlyList<WorkItemView> rows) =>
        rows.All(row => row.DevicePermit is { MayCopy: true })
            ? new([], rows.Any(row => row.DevicePermit!.MayPrintPrivate), MayCopy: true)
            : null;

    /// <summary>Null if the step or one of its outcomes is restricted, or if a question reveals a sanction.</summary>
    internal static DevicePermit? ForStep(HumanStep step, Offer offer, CaseState @case, Definition definition)
    {
        var isRestricted =
            Projection.ClassOf(step.Id, @case.Class, definition).IsNeedToKnow()
            || step.Outcomes.Any(outcome => outcome.Class.IsNeedToKnow());
        var conditional = step.Fields.Where(field => field.ShownWhen is not null && !offer.NotAsked.Contains(field.Id));
        if (isRestricted || conditional.Any(field => SanctionWords.WithNeutralLabel(field, definition) != field))
            return null;
        var privateFields = PrivateFieldIdsIn(step.Fields);
        var procedurePermit = ForProcedure(definition);
        return procedurePermit with
        {
            PrivateFields = privateFields,
            MayCopy = procedurePermit.MayCopy && privateFields.Length == 0,
        };
    }

    /// <summary>Leaves out the private fields of all steps.</summary>
    internal static DevicePermit ForProcedure(Definition definition) => ByProcedure.GetValue(definition, version =>
        {
            var steps = version.HumanSteps;
            var ids = PrivateFieldIdsIn(steps.SelectMany(step => step.Fields));
            // later pages show what a ranking computes from private marks
            return new(ids, MayPrintPrivate: ids.Length > 0, MayCopy: !steps.Any(step => step.HasPrivateRecord));
        });

    private static string[] PrivateFieldIdsIn(IEnumerable<Field> fields) =>
        [.. fields.Where(field => field.HoldsPrivate()).Select(field => field.Id).Distinct()];
}
