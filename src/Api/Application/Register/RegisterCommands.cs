using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Register;

/// <summary>The actual or previewed result of an act on the register.</summary>
/// <param name="Detail">what changes, old → new</param>
/// <param name="Touches">who and what is affected, in sentences</param>
/// <param name="Person">the person concerned; for a refusal: the person who is already in the register</param>
/// <param name="Repeated">the same request was answered before; nothing was done again</param>
public sealed record RegisterActResult(
    Refusal? Refusal,
    Text Detail,
    IReadOnlyList<Text> Touches,
    PersonId? Person = null,
    OrganisationId? Organisation = null,
    bool Repeated = false
)
{
    /// <summary>The member's record before and after the act.</summary>
    internal (MemberRecord Before, MemberRecord After)? Changed { get; init; }

    /// <summary>The tree and its posts after the act; null if they do not change.</summary>
    internal OrganisationDirectory? DirectoryAfter { get; init; }

    internal static RegisterActResult Refused(Refusal refusal, PersonId? person = null) =>
        new(refusal, new(""), [], person);
}

/// <summary>
/// Changes organisations and members by hand, one act at a time across all hosts. One commit stores the change, its audit log entry and a
/// request to re-route open tasks. The re-routing runs afterwards.
/// </summary>
[Singleton]
public sealed class RegisterCommands(
    MovePreview movePreview,
    IDatabase database,
    ReferenceDataCache referenceData,
    CaseClock clock,
    Rerouting rerouting,
    SubCaseUpdates subCases,
    CaseRunner runner,
    TwoPersonRule twoPersonRule
)
{
    /// <summary>Returns the refusal, or what would change and who would be affected. Changes nothing.</summary>
    /// <param name="proposes">the user would only propose the act to those who may perform it</param>
    public async Task<RegisterActResult> PreviewAsync(Viewer by, RegisterAct act, bool proposes = false)
    {
        var result = await RunAsync(act, new(by, IsPreview: true, Proposes: proposes));
        if (
            result.Refusal is not null
            || result.DirectoryAfter is not { } after
            || act is not (MoveOrganisation or EndOrganisation or EditOrganisation)
        )
            return result;
        return result with
        {
            Touches =
            [
                .. await movePreview.DescribeAsync(((OrganisationAct)act).Organisation, after),
                .. result.Touches,
            ],
        };
    }

    /// <summary>Performs the act. A repeated request with the same key has no further effect.</summary>
    /// <param name="proposal">the proposal that this act accepts; the act is refused if the proposal was answered already</param>
    public async Task<RegisterActResult> DoAsync(
        Viewer by,
        RegisterAct act,
        Idempotency? idempotency = null,
        long? proposal = null
    )
    {
        var result = await RunAsync(act, new(by, idempotency, proposal));
        if (result.Refusal is null && !result.Repeated)
        {
            if (result.DirectoryAfter is not null)
                await referenceData.RefreshAsync();
            await rerouting.RerouteSoonAsync();
        }
        if (result is { Refusal: null, Repeated: false, Changed: var (before, after) })
            await subCases.NotifyAsync(by, before, after);
        return result;
    }

    private async Task<RegisterActResult> RunAsync(RegisterAct act, Request request)
    {
        var result = await twoPersonRule.GuardAsync(ActingUser.From(request.By), guard =>
            database.RunAsync(transaction => DecideAsync(act, request, transaction, guard), alone: true)
        );
        if (result.Refusal == Refusal.SpeakFirst && act is MemberAct { Person: var person })
            await runner.NotifyOfAttemptAsync(person);
        return result;
    }

    private async Task<RegisterActResult> DecideAsync(
        RegisterAct act,
        Request request,
        ITransaction transaction,
        AccessGuard guard
    )
    {
        await guard.BeginAsync(transaction);
        var auditEntry = await AuditLog.LockAsync(transaction);
        var version = 0L;
        RegisterActResult? earlierResult = null;
        List<Query> queries = [ReferenceDataCache.BuildVersionQuery(read => version = read)];
        if (request.Idempotency is { } idempotency)
            queries.Add(
                AuditLog.BuildEarlierRequestQuery(idempotency, (hash, person, organisation) =>
                    earlierResult =
                        hash == idempotency.BodyHash
                            ? new(null, new(""), [], person, organisation, Repeated: true)
                            : RegisterActResult.Refused(Idempotency.KeyReused)
                )
            );
        if (request.Proposal is { } proposalId)
            queries.Add(
                ProposalStore.BuildHasAnswerQuery(proposalId, () =>
                    earlierResult = RegisterActResult.Refused(ProposalCommands.AlreadyAnswered)
                )
            );
        await transaction.ReadAsync([.. queries]);
        if (earlierResult is not null)
            return earlierResult;
        var current = await referenceData.GetAsync(version, transaction.ReadAsync);
        var context = new Context(
            request,
            transaction,
            guard,
            current.Directory,
            new MemberRules(current.Rules, current.Province, clock.Today),
            clock.Now,
            RegisterRows.CauseOf(auditEntry)
        );
        return act switch
        {
            AddMember add => await AddMemberAsync(add, context),
            MemberAct member => await ChangeMemberAsync(member, context),
            OrganisationAct organisation => await ChangeOrganisationAsync(organisation, context),
            _ => throw new InvalidOperationException($"There is no handler for {act.Name}."),
        };
    }

    /// <summary>Refuses a duplicate of a current or former member. Continues a sympathiser's existing record.</summary>
    private async Task<RegisterActResult> AddMemberAsync(AddMember act, Context context)
    {
        var now = context.Now;
        var record = act.Record with { Name = MemberActs.NormalizeName(act.Record.Name) };
        if (!act.Another && record.Born is { } born)
        {
            var matches = await RegisterEditStore.FindByNameAndBirthAsync(context.Transaction, record.Name, born);
            var duplicate = matches.Find(match =>
                MemberStates.IsMember(match.State) || MemberStates.HasEnded(match.State)
            );
            if (duplicate.Id != default)
            {
                var history = await HistoryAsync(context.Transaction, duplicate.Id, now);
                return RegisterActResult.Refused(
                    MemberActs.AlreadyListed(history[^1].Record, context.Directory),
                    duplicate.Id
                );
            }
            if (matches.Count > 0)
                record = record with { Id = matches[0].Id };
        }
        return await ChangeMemberAsync(act with { Record = record }, context);
    }

    private async Task<RegisterActResult> ChangeMemberAsync(MemberAct act, Context context)
    {
        var (request, transaction, _, directory, rules, now, cause) = context;
        var history = act.Person == default ? [] : await HistoryAsync(transaction, act.Person, now);
        var openCase = act.Person == default ? null : await RegisterEditStore.OpenCaseAsync(transaction, act.Person);
        var sameAs = act is RemoveMember { SameAs: { } other }
            ? MemberHistory.AsOf(await HistoryAsync(transaction, other, now), now.Day, now)
            : null;
        var facts = new MemberFacts(directory, rules, now.Day, now, history, openCase, cause) { SameAs = sameAs };
        var record = (act as AddMember)?.Record ?? facts.Record;
        if (record is null)
            return RegisterActResult.Refused(Refusals.NotFound);
        if (CheckPermission(act, record, sameAs, context) is { } denied)
            return RegisterActResult.Refused(denied);

        var decision = MemberActs.Decide(act, facts);
        if (decision.Refusal is { } refusal)
            return RegisterActResult.Refused(refusal);
        if (MovesOrEndsMembership(act) && await RegisterEditStore.IsUnderReviewAsync(transaction, act.Person))
            return RegisterActResult.Refused(Refusal.SpeakFirst);
        var loader = new FactLoader(transaction.ReadAsync, now);
        var changed = MemberHistory.AsOf([.. history, .. decision.Added], now.Day, now) ?? record;
        if (
            act is AmendMember
            && changed.Cell != record.Cell
            && !RegisterRights.MayEditMembersOf(changed.Cell, request.By.Person, directory, now.Day)
        )
            return RegisterActResult.Refused(OutOfReach(directory.Get(changed.Cell)));
        if (await loader.TakesUsedNumberAsync(history, decision.Added))
            return RegisterActResult.Refused(
                Refusal.Invalid(MemberNumberRule.Field, MemberNumberRule.Taken.Vi, MemberNumberRule.Taken.En)
            );
        if (act is RemoveMember { SameAs: null } && await RecordRows.HasValidRecordAsync(loader, act.Person))
            return RegisterActResult.Refused(HasRecords);
        Text[] consequences =
        [
            .. decision.Warnings,
            .. await ConsequencesAsync(loader, record, changed, directory, now.Day),
        ];
        var firstLists = await FirstLists.ReadAsync(
            transaction,
            history.Concat(decision.Added).Select(row => row.Cell)
        );
        var impact = RegisterAccess.ImpactOf(act, record, facts, decision, firstLists, context.Guard);
        if (request.Proposes && request.By.IsUnconfirmed && impact.Changes.Count > 0)
            return RegisterActResult.Refused(Refusals.Unconfirmed);
        if (request.Proposes)
            return new(null, decision.Detail, consequences, act.Person, record.Cell);
        if (request.IsPreview)
            return new(
                null,
                decision.Detail,
                [.. consequences, .. await context.Guard.WarningsAsync(transaction, impact)],
                act.Person
            );

        var result = await CommitMemberAsync(act, record, facts, decision, impact, context);
        if (result.Refusal is not null)
            return result;
        return result with { Touches = consequences, Changed = act is AddMember ? null : (record, changed) };
    }

    /// <summary>The user needs permission for every cell that the act touches.</summary>
    private static Refusal? CheckPermission(MemberAct act, MemberRecord record, MemberRecord? sameAs, Context context)
    {
        var by = context.Request.By;
        if ((act.Person == by.Person || sameAs?.Id == by.Person) && !context.Request.Proposes)
            return OwnRecord;
        var directory = context.Directory;
        var cells = new[] { record.Cell, (act as MoveMember)?.To, (act as EditMember)?.Wanted.Cell, sameAs?.Cell }
            .OfType<OrganisationId>()
            .Where(cell => directory.Find(cell) is not null)
            .Distinct();
        var correctsOwnRecord = act is EditMember edit && act.Person == by.Person && edit.Wanted.Cell == record.Cell;
        foreach (var cell in cells)
        {
            var isAllowed = context.Request.Proposes
                ? correctsOwnRecord || RegisterRights.MayPropose(cell, by.Person, directory, context.Now.Day)
                : RegisterRights.MayEditMembersOf(cell, by.Person, directory, context.Now.Day);
            if (!isAllowed)
                return cell == record.Cell ? Refusal.NotAllowed : OutOfReach(directory.Get(cell));
        }
        return null;
    }

    private async Task<RegisterActResult> CommitMemberAsync(
        MemberAct act,
        MemberRecord record,
        MemberFacts facts,
        MemberDecision decision,
        VoteImpact impact,
        Context context
    )
    {
        var (request, transaction, _, directory, _, now, cause) = context;
        var loader = new FactLoader(transaction.ReadAsync, now);
        var person = act.Person;
        var added = decision.Added;
        if (person == default)
        {
            person = await RegisterEditStore.TakePersonIdAsync(transaction);
            added = [.. added.Select(row => row with { Record = row.Record with { Id = person } })];
        }
        var isRenamed = directory.NameOf(person) is { } name && !added.IsEmpty && name != added[^1].Record.Name;
        var changesDirectory = isRenamed || !decision.Posts.IsEmpty || !decision.Seats.IsEmpty;
        var after = changesDirectory ? directory.With(new TreeChange([], decision.Posts, decision.Seats)) : null;
        if (await CheckSecondPersonAsync(act, after, impact, context) is { } guardRefusal)
            return RegisterActResult.Refused(guardRefusal);
        var cell = added.IsEmpty ? record.Cell : added[^1].Cell;
        await transaction.CommitAsync([
            .. RegisterRows.BuildCalls(facts.History, added, directory, now),
            .. decision.Posts.Select(RegisterRows.BuildCalls),
            .. decision.Seats.Select(RegisterRows.BuildCalls),
            .. facts.SameAs is { } sameAs ? await BuildMergeCallsAsync(loader, person, sameAs.Id, now, cause) : [],
            .. Rerouting.CallsFor(directory, after, clock.Today),
            .. request.Proposal is { } proposalId
                ? [ProposalStore.BuildAcceptCall(proposalId, request.By.Person, request.By.Name, now)]
                : Array.Empty<Call>(),
            await AuditCallAsync(
                act,
                new(person, record.Name, Organisation: cell, Detail: decision.Logged.Vi),
                context
            ),
        ]);
        return new(null, decision.Detail, [], person) { DirectoryAfter = after };
    }

    private static Task<Call> AuditCallAsync(RegisterAct act, AuditLogEntry entry, Context context) =>
        AuditLog.BuildAddCallsAsync(
            context.Transaction,
            context.Now,
            context.Request.By.Person,
            context.Request.By.Name,
            AuditActs.Find(act.Name),
            entry with
            {
                First = act.Since,
                Other = act.On?.ToString(),
                Reason = act.Why?.Trim(),
            },
            context.Request.Idempotency
        );

    /// <summary>The sentence about cases is the same whether or not there are any: it reveals none.</summary>
    private static async Task<List<Text>> ConsequencesAsync(
        FactLoader loader,
        MemberRecord before,
        MemberRecord after,
        OrganisationDirectory directory,
        DateOnly today
    )
    {
        var sentences = new List<Text>();
        if (after.State == MemberStates.Deceased && before.State != after.State)
            sentences.Add(
                new(
                    "Hồ sơ đang mở về đồng chí này, nếu có, kết thúc hoặc tạm dừng.",
                    "Any open cases about this person will be closed or suspended."
                )
            );
        if (before.State == MemberStates.Deceased && before.State != after.State)
            sentences.Add(
                new(
                    "Hồ sơ và tài khoản đã đóng vì việc này, nếu có, được mở lại.",
                    "Any cases or accounts that were closed as a result will be reopened."
                )
            );
        if (
            MemberConsequences.DisablesAccount(before, after, directory, today)
            && await loader.LoadAsync(new AccountFact(after.Id)) is true
        )
            sentences.Add(new("Tài khoản của đồng chí này bị khóa.", "This person's account will be disabled."));
        return sentences;
    }

    private static async Task<List<Call>> BuildMergeCallsAsync(
        FactLoader loader,
        PersonId person,
        PersonId survivor,
        Instant now,
        string cause
    ) =>
        [
            .. await RecordRows.BuildMergeCallsAsync(loader, person, survivor, now, cause),
            ReroutingStore.BuildAddCall(new(RoutingChangeKind.Joined, null, [person, survivor], new(""))),
        ];

    /// <summary>
    /// Whether the act moves a member or ends a membership. An open review of the member blocks such an act. A death is never blocked.
    /// </summary>
    private static bool MovesOrEndsMembership(MemberAct act) =>
        act
            is MoveMember
                or RemoveMember
                or AmendMember { Event: MemberEvent.Move }
                or EndMember { State: not MemberStates.Deceased }
        || act is EditMember edit && edit.Seen.Cell != edit.Wanted.Cell;

    private async Task<RegisterActResult> ChangeOrganisationAsync(OrganisationAct act, Context context)
    {
        var (request, transaction, guard, directory, _, now, cause) = context;
        var today = now.Day;
        var isUnknown = directory.Find(act.Organisation) is null && act is not FoundOrganisation;
        if (!MayPerform(act, request.By, directory, today))
            return RegisterActResult.Refused(isUnknown ? Refusals.NotFound : Refusal.NotAllowed);
        var from = act.Since is { } since && since > today ? since : today;
        var (members, others, openCases, visibleCases) = await RegisterEditStore.ContentsAsync(
            transaction,
            act.Organisation,
            from
        );
        var loader = new FactLoader(transaction.ReadAsync, now);
        if (act.Since is { } past && past < today)
            members = await RegisterEditStore.CountMembersSinceAsync(loader, act.Organisation, past, now);
        var facts = new OrganisationFacts(directory, today, now, members, others, visibleCases);
        if (act is RestoreOrganisation)
            facts = facts with
            {
                RowsOfHolders = await RegisterEditStore.RowsOfHoldersAsync(loader, act.Organisation, directory),
            };
        var decision = OrganisationActs.Decide(act, facts);
        if (decision.Refusal is { } refusal)
            return RegisterActResult.Refused(refusal);
        // There are open cases that the user cannot see. Nobody would be responsible for them any more.
        if (act is EndOrganisation { Into: null } && openCases > visibleCases)
            return RegisterActResult.Refused(Refusal.SpeakFirst);
        var after = directory.Replacing(decision.Organisations, decision.Posts);
        var organisation = decision.Organisations[0];
        var result = new RegisterActResult(null, decision.Detail, [], Organisation: organisation.Id)
        {
            DirectoryAfter = after,
        };
        var impact = RegisterAccess.ImpactOf(act, decision.Detail, directory, after);
        if (request.IsPreview)
            return result with { Touches = await guard.WarningsAsync(transaction, impact) };

        if (await CheckSecondPersonAsync(act, after, impact, context) is { } guardRefusal)
            return RegisterActResult.Refused(guardRefusal);
        var calls = new List<Call>();
        foreach (var changed in decision.Organisations)
        {
            calls.AddRange(RegisterRows.BuildCalls(changed));
            if (directory.Find(changed.Id) is not null)
                calls.AddRange(
                    RegisterRows.BuildMovePathCalls(
                        directory.PathAt(changed.Id, today),
                        after.PathAt(changed.Id, today)
                    )
                );
        }
        calls.AddRange(decision.Posts.Select(RegisterRows.BuildCalls));

        if (decision.PeopleGoTo is not null)
            calls.AddRange(
                await RegisterRows.BuildMoveToSuccessorCallsAsync(loader, organisation.Id, act.Since, after, now, cause)
            );
        if (act is RestoreOrganisation)
            calls.AddRange(
                await RegisterRows.BuildMoveBackCallsAsync(loader, directory.Get(organisation.Id), after, now, cause)
            );
        calls.AddRange(Rerouting.CallsFor(directory, after, clock.Today));
        var entry = new AuditLogEntry(PersonName: organisation.Name, Organisation: organisation.Id);
        calls.Add(await AuditCallAsync(act, entry with { Detail = decision.Detail.Vi }, context));
        await transaction.CommitAsync(calls);
        return result;
    }

    private static async Task<Refusal?> CheckSecondPersonAsync(
        RegisterAct act,
        OrganisationDirectory? after,
        VoteImpact impact,
        Context context
    )
    {
        var (request, transaction, guard, before, _, _, _) = context;
        var change = RegisterAccess.ChangeOf(
            new("Sửa sổ tổ chức, đảng viên", "Change the register"),
            before,
            after,
            guard
        );
        var hasTwoPeople =
            request.Proposal is { } proposal
            && await ProposalStore.ProposerAsync(transaction, proposal) != request.By.Person;
        if (!hasTwoPeople || change is not null || guard.By.IsUnconfirmed)
            return await guard.CheckAsync(transaction, new GuardedRegisterAct(act), change, impact);

        await guard.AnnounceAsync(transaction, impact);
        return null;
    }

    private static bool MayPerform(OrganisationAct act, Viewer by, OrganisationDirectory directory, DateOnly today)
    {
        bool MayEdit(string type, OrganisationId at) =>
            directory.Find(at) is not null && RegisterRights.MayEdit(type, at, by.Person, directory, today);
        if (act is FoundOrganisation found)
            return MayEdit(found.Profile.Type, found.Parent);
        if (
            directory.Find(act.Organisation) is not { } organisation
            || !MayEdit(directory.TypeAt(organisation.Id, today), organisation.Id)
        )
            return false;
        return act switch
        {
            EditOrganisation edit => MayEdit(edit.Wanted.Type, organisation.Id),
            // The user must also be allowed to edit the destination. If it does not exist, the decision refuses the act later.
            MoveOrganisation move => directory.Find(move.Parent) is null
                || MayEdit(directory.TypeAt(organisation.Id, today), move.Parent),
            EndOrganisation { Into: { } into } => directory.Find(into) is null
                || MayEdit(directory.TypeAt(organisation.Id, today), into),
            _ => true,
        };
    }

    private static async Task<ImmutableArray<MemberRow>> HistoryAsync(
        ITransaction transaction,
        PersonId person,
        Instant now
    ) => [.. await new FactLoader(transaction.ReadAsync, now).HistoryAsync(person)];

    private static readonly Refusal HasRecords = new(
        "has-records",
        "Mục này đã có ghi nhận (xếp loại, thẻ, khen thưởng …). Nếu trùng với mục khác, đề nghị gộp hai mục.",
        "This entry has records, such as a rating, card or award. If it is a duplicate, merge the two entries."
    );

    private static readonly Refusal OwnRecord = new(
        "own-record",
        "Đồng chí không sửa được thông tin của chính mình; đề nghị cán bộ khác sửa.",
        "You cannot edit your own record; ask another officer."
    );

    private static Refusal OutOfReach(Organisation cell) =>
        new(
            "out-of-reach",
            $"{cell.Name} ngoài phạm vi của đồng chí; việc này do cán bộ tổ chức cấp trên ghi.",
            $"You do not have access to {cell.NameEn}. Ask the officer at the level above to record this."
        );

    private sealed record Request(
        Viewer By,
        Idempotency? Idempotency = null,
        long? Proposal = null,
        bool IsPreview = false,
        bool Proposes = false
    );

    /// <summary>A request inside its transaction.</summary>
    /// <param name="Cause">links the register's new rows to the entry in the audit log</param>
    private sealed record Context(
        Request Request,
        ITransaction Transaction,
        AccessGuard Guard,
        OrganisationDirectory Directory,
        MemberRules Rules,
        Instant Now,
        string Cause
    );
}

internal sealed record GuardedRegisterAct(RegisterAct Act) : GuardedAct(GuardedKind.Register);
