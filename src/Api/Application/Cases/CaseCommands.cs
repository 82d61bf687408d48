using System.ComponentModel.DataAnnotations;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Designing;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases;

/// <summary>A member is named by <c>id</c>, and an applicant by <c>name</c> and <c>birthDate</c>.</summary>
/// <param name="Kind">the kind of subject; if it is given, it must be that of the procedure</param>
/// <param name="BirthDate"><c>1998-05-17</c> or <c>17/05/1998</c></param>
public sealed record SubjectRequest(string? Kind, int? Id, string? Name, string? BirthDate);

/// <param name="Period">for a recurring procedure, the id of the period ("2027-01"); the default is the current period</param>
/// <param name="SamePerson">answers a 409 about a person with the applicant's name and birth date; false opens a case for a different
/// person</param>
/// <param name="Procedure">the id of a published procedure, from <c>GET /api/procedures</c></param>
/// <param name="Organisation">
/// the id of the organisation that opens the case; <c>GET /api/me</c> has it in <c>posts</c>
/// </param>
/// <param name="Subject">whom the case is about; a case about the organisation itself needs none</param>
/// <param name="Data">values that the case begins with, by field id</param>
public sealed record OpenCaseRequest(
    [Required] string? Procedure,
    [Required] int? Organisation,
    SubjectRequest? Subject,
    JsonElement? Data,
    bool? SamePerson = null,
    string? Period = null
);

/// <summary>Runs commands on cases, for pages and the API. Each command first checks that the viewer may see the case.</summary>
[Singleton]
public sealed class CaseCommands(
    CaseRunner runner,
    CaseDryRun dryRuns,
    CaseStore cases,
    DefinitionStore definitions,
    ViewContexts views
)
{
    public async Task<CommandResult> OpenAsync(Viewer viewer, OpenCaseRequest request, Idempotency? idempotency = null)
    {
        if (definitions.Latest(request.Procedure ?? "") is not { } definition)
            return CommandResult.Refused(
                Refusal.ForField(
                    "procedure",
                    "unknown-procedure",
                    new("Không có quy trình này.", "Procedure not found.")
                )
            );
        if (viewer.IsUnconfirmed && definition.Class.IsNeedToKnow())
            return CommandResult.Refused(viewer.WhyUnconfirmed);
        if (request.Organisation is not { } organisation)
            return CommandResult.Refused(
                Refusal.Invalid(
                    "organisation",
                    "Đề nghị chọn chi bộ mở hồ sơ.",
                    "Choose the cell that is opening the case."
                )
            );
        var context = views.Context(viewer, Language.Vietnamese);
        if (
            context.Organisations.Find(new OrganisationId(organisation)) is null
            || !viewer.Sees(context.Organisations.PathAt(new OrganisationId(organisation), viewer.Today))
        )
            return CommandResult.Refused(
                Refusal.ForField(
                    "organisation",
                    "not-allowed",
                    new(
                        "Đồng chí không mở được hồ sơ tại tổ chức này.",
                        "You do not have permission to open a case for this organisation."
                    )
                )
            );
        var subject = SubjectOf(definition.SubjectKind, request.Subject, new OrganisationId(organisation));
        if (subject.IsRefused)
            return CommandResult.Refused(subject.Refusal);
        var data = request.Data is { ValueKind: JsonValueKind.Object } given ? given : CaseJson.Empty;
        var command = new OpenCase(CaseIds.New(), new OrganisationId(organisation), subject.Value, data)
        {
            By = Actors.FromViewer(viewer, new OrganisationId(organisation), context),
            Period = request.Period.TrimOrNull(),
        };
        return Result(await runner.OpenAsync(definition.Id, command, idempotency, request.SamePerson));
    }

    /// <summary>
    /// Sends a command to a case that the viewer can see. In a running case, the viewer must pass <paramref
    /// name="isOffered"/> or be allowed to manage the case. The engine makes all other checks.
    /// </summary>
    public async Task<CommandResult> RunAsync(
        Viewer viewer,
        CaseId id,
        Func<Actor, Command> command,
        Func<CaseActsView, bool> isOffered,
        Idempotency? idempotency = null
    )
    {
        var authorised = await AuthoriseAsync(viewer, id, isOffered);
        if (authorised.IsRefused)
            return CommandResult.Refused(authorised.Refusal);
        var (found, by) = authorised.Value;
        return Result(await runner.RunAsync(found.State.Id, command(by), idempotency));
    }

    /// <summary>Ticks the lines of the dossier that can be ticked, in one entry.</summary>
    /// <returns>the lines that were not ticked: those with a wrong date, or all of them if the viewer has no permission</returns>
    public async Task<IReadOnlySet<string>> TickAsync(
        Viewer viewer,
        CaseId id,
        IReadOnlyDictionary<string, DossierTickRequest> lines
    )
    {
        var unticked = new HashSet<string>(
            lines.Where(line => line.Value.Validate() is not null).Select(line => line.Key)
        );
        while (lines.Keys.Except(unticked).ToArray() is { Length: > 0 } codes)
        {
            var ticks = codes.ToImmutableSortedDictionary(code => code, code => lines[code].ToTick());
            if (
                (await RunAsync(viewer, id, by => new TickPapers(ticks) { By = by }, may => may.TickDossier)).Refusal
                is not { } refusal
            )
                break;
            var invalidCodes = codes.Where(code => refusal.Errors.ContainsKey($"dossier.{code}")).ToArray();
            unticked.UnionWith(invalidCodes.Length > 0 ? invalidCodes : codes);
        }
        return unticked;
    }

    /// <summary>Returns why the command would be refused now, or null if it would be accepted. Changes nothing.</summary>
    public async Task<Refusal?> CheckAsync(
        Viewer viewer,
        CaseId id,
        Func<Actor, Command> command,
        Func<CaseActsView, bool> isOffered
    )
    {
        var authorised = await AuthoriseAsync(viewer, id, isOffered);
        if (authorised.IsRefused)
            return authorised.Refusal;
        var (found, by) = authorised.Value;
        return await dryRuns.RefusalOfAsync(found.State, command(by));
    }

    /// <summary>Returns the open work that the command would end, as far as the viewer may see it.</summary>
    public async Task<IReadOnlyList<EndedWorkView>> TasksEndedByAsync(
        Viewer viewer,
        CaseId id,
        Func<Actor, Command> command,
        Func<CaseActsView, bool> isOffered,
        Language language
    )
    {
        var authorised = await AuthoriseAsync(viewer, id, isOffered);
        if (authorised.IsRefused)
            return [];
        var (found, by) = authorised.Value;
        var decision = await dryRuns.TryAsync(found.State, command(by));
        return EndedWorkView.List(decision, found, views.Context(viewer, language));
    }

    /// <summary>
    /// Returns the interrupt that the command would raise now, with its fields. Null if none fits or the viewer may not see it.
    /// </summary>
    public async Task<InterruptView?> FindInterruptAsync(
        Viewer viewer,
        CaseId id,
        Func<Actor, InterruptCommand> command,
        Language language
    )
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found)
            return null;
        var context = views.Context(viewer, language);
        var offered = await dryRuns.OfferInterruptAsync(
            found.State,
            command(Actors.FromViewer(viewer, found.State.Organisation, context))
        );
        return offered.Interrupt is { } interrupt
            ? CaseActionViews.Interrupt(interrupt, offered.Options, context)
            : null;
    }

    private async Task<Result<(FoundCase Found, Actor By)>> AuthoriseAsync(
        Viewer viewer,
        CaseId id,
        Func<CaseActsView, bool> isOffered
    )
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found)
            return Refusal.NoSuchCase;
        var context = views.Context(viewer, Language.Vietnamese);
        var definition = found.Definition;
        if (found.State.Subject.Person == viewer.Person)
            return Refusal.PersonConcerned;
        // permission is checked only for a running case; in other states the engine says why it refuses the action
        if (
            found.State.Status == CaseStatus.Running
            && !isOffered(CaseActionViews.Build(found.State, definition, context))
            && !CaseActionViews.MayManage(found.State, definition, context)
        )
            return Refusal.NotAllowed;
        return (found, Actors.FromViewer(viewer, found.State.Organisation, context));
    }

    public static CommandResult Result(RunResult result) =>
        result switch
        {
            RunResult.Done done => new CommandResult(done.Answer, null, done.Case.Id),
            RunResult.Refused refused => new CommandResult(null, refused.Refusal, null, refused.Other, refused.Known),
            _ => CommandResult.Refused(Refusals.NotFound),
        };

    private static Result<Subject> SubjectOf(string kind, SubjectRequest? request, OrganisationId organisation)
    {
        if (request?.Kind is { } named && named != kind)
            return Refusal.Invalid(
                "subject.kind",
                $"Quy trình này xét “{kind}”, không phải “{named}”.",
                $"This procedure applies to “{kind}”, not “{named}”."
            );
        switch (kind)
        {
            case Subject.Applicant:
                return ApplicantOf(request, organisation);
            case Subject.Member:
                if (request?.Id is not { } id)
                    return Refusal.Invalid("subject.id", "Đề nghị chọn đảng viên.", "Choose the member.");
                return new Subject(kind, new PersonId(id), null, request.Name ?? "");
            default:
                var about = request?.Id is { } chosen ? new OrganisationId(chosen) : organisation;
                return new Subject(kind, null, about, request?.Name ?? "");
        }
    }

    private static Result<Subject> ApplicantOf(SubjectRequest? request, OrganisationId organisation)
    {
        if (string.IsNullOrWhiteSpace(request?.Name))
            return Refusal.Invalid(
                "subject.name",
                "Đề nghị nhập họ và tên người xin vào Đảng.",
                "Enter the applicant's full name."
            );
        if (request.Name.Length > 200)
            return Refusal.Invalid("subject.name", "Họ và tên quá dài.", "The name is too long.");
        var born = TypedDay.Read(request.BirthDate);
        if (born is null && !string.IsNullOrWhiteSpace(request.BirthDate))
            return Refusal.Invalid(
                "subject.birthDate",
                $"Ngày sinh: {TypedDay.ExplainError(request.BirthDate).Vi}",
                $"Date of birth: {TypedDay.ExplainError(request.BirthDate).En}"
            );
        PersonId? person = request.Id is { } id ? new PersonId(id) : null;
        var facts = new SubjectFacts { BirthDate = born, Cell = organisation };
        return new Subject(Subject.Applicant, person, null, MemberActs.NormalizeName(request.Name)) { Facts = facts };
    }
}
