using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Application.Cases.Corrections;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Tests.Register.Records;

/// <summary>Plans a correction of each field that the cases of a procedure offer to their authors. It writes nothing.</summary>
internal sealed class OfferedFields(AHost host)
{
    /// <summary>Texts that a later step has copied into another case or into the register.</summary>
    private static readonly string[] Copied = ["meeting.proposal", "schedule.termName"];

    private readonly HashSet<string> triedSteps = [];

    public List<string> Faults { get; } = [];
    public int Accepted { get; private set; }

    public async Task TryAllAsync(string procedure)
    {
        var ofProcedure = new Statement(
            "select id from cases where procedure = $1:text order by version desc limit 12"
        );
        foreach (var id in await host.Get<IDatabase>().ListAsync(ofProcedure.With(procedure), row => row.Case(0)))
        {
            var found = await host.Get<CaseStore>().FindAsync(ReadScope.ForSystem, id);
            foreach (var (step, visit) in found!.State.Visits.Where(visit => !triedSteps.Contains(visit.Key)))
                if (await ViewerOfAsync(visit.By) is { } author)
                    await TryStepAsync(author, id, step);
        }
    }

    /// <summary>Returns what the authors are told when they want to redo a step of a closed case.</summary>
    public async Task<List<FixHelp>> HelpInClosedCasesAsync(string procedure)
    {
        var helps = new List<FixHelp>();
        var ofProcedure = new Statement("select id from cases where procedure = $1:text");
        foreach (var id in await host.Get<IDatabase>().ListAsync(ofProcedure.With(procedure), row => row.Case(0)))
        {
            var @case = (await host.Get<CaseStore>().FindAsync(ReadScope.ForSystem, id))!.State;
            foreach (var (step, visit) in @case.Visits.Where(visit => @case.IsClosed && visit.Value.Number > 1))
            {
                if (await ViewerOfAsync(visit.By) is not { } author)
                    continue;
                var redo = new StepCorrection(step, default, "Gõ nhầm") { Reopens = true };
                var (plan, _) = await host.Get<FixPlanner>().PlanAsync(author, id, redo, Language.English);
                if (plan?.Help is { } help)
                    helps.Add(help);
            }
        }
        return helps;
    }

    private async Task<Viewer?> ViewerOfAsync(PersonId person)
    {
        if (await host.Get<AccountStore>().FindByPersonAsync(person) is not { } account)
            return null;
        var directory = host.Get<ReferenceDataCache>().Current.Directory;
        return Viewer.Create(
            account.UserName,
            person,
            account.UserName,
            account.Name,
            directory,
            host.Get<CaseClock>().Today
        );
    }

    private async Task TryStepAsync(Viewer author, CaseId id, string step)
    {
        if (await host.Get<CorrectionQueries>().FormAsync(author, id, step, Language.English) is not { } form)
            return;
        triedSteps.Add(step);
        foreach (var field in form.Form.Fields.Where(field => field.Shown))
        {
            if (OtherValue(field) is not { } value)
                continue;
            var data = JsonSerializer.SerializeToElement(new JsonObject { [field.Id] = value });
            var (plan, refusal) = await host.Get<FixPlanner>()
                .PlanAsync(author, id, new(step, data, "Gõ nhầm"), Language.English);
            if (FaultOf(step, field, plan, refusal) is { } fault)
                Faults.Add($"{step}.{field.Id}: {fault}");
            else if (plan is not null)
                Accepted++;
        }
    }

    private static string? FaultOf(string step, FieldView field, FixPlan? plan, Refusal? refusal) =>
        plan switch
        {
            null => refusal!.Errors.IsEmpty ? refusal.Sentence.En : null,
            { Help: { Colleagues: [], Others: [] } help } => $"nobody is named. {help.Why}",
            { Way: FixMethod.Reopen or FixMethod.ProposeReopening }
                when field is { Type: FieldType.Text or FieldType.LongText, Value: not null }
                    && !Copied.Contains($"{step}.{field.Id}") => "a text costs a reopening",
            _ => null,
        };

    /// <summary>Returns a value that a slip of the finger could have replaced; null for a list.</summary>
    private static JsonNode? OtherValue(FieldView field)
    {
        var value = field.Value?.ToString();
        var otherOption = field.Options?.FirstOrDefault(option => option.Id != value)?.Id;
        return field.Type switch
        {
            FieldType.Text or FieldType.LongText => $"{value} 2".Trim(),
            FieldType.Number => decimal.TryParse(value, CultureInfo.InvariantCulture, out var number) && number > 1
                ? number - 1
                : 2,
            FieldType.Date when DateOnly.TryParse(value, CultureInfo.InvariantCulture, out var day) =>
                $"{day.AddDays(-1):O}",
            FieldType.YesNo => field.Value?.ValueKind != JsonValueKind.True,
            FieldType.Choice => otherOption,
            FieldType.Member when int.TryParse(otherOption, out var member) => member,
            _ => null,
        };
    }
}
