using System.Text.Json;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Cases;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Running;
using Procedures.Organisations;
using Procedures.Running;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Application.Register;

/// <summary>A correction that somebody proposes who may not make it himself.</summary>
/// <param name="Words">what would change, old → new</param>
/// <param name="State">open, accepted or declined</param>
/// <param name="Mine">the viewer is asked to answer it</param>
/// <param name="Answer">why it was declined</param>
public sealed record ProposalView(long Id, int Person, string Name, OrganisationReference Cell, string Words, string? Reason, string By, DateOnly On, string State, bool Mine, string? AnsweredBy, string? Answer);

/// <summary>
/// “Đề nghị sửa”: a cell secretary who sees a mistake proposes the right value; the organisation officers above accept or decline it. Accepting is the officer's own
/// correction of the register, in one commit with the answer.
/// </summary>
public sealed class ProposalCommands
{
    private const string Columns = "select r.id, r.person, p.name, r.organisation, r.words, r.act, r.proposed_by, r.proposed_by_name, r.at, r.state, r.answered_by_name, r.answer from proposals r join persons p on p.id = r.person";

    internal static readonly Refusal Answered = new("already-done", "Đề nghị này đã được trả lời.", "This proposal has been answered.");

    // asked for twice it waits once
    private static readonly Statement Add = new(
        """
        insert into proposals (at, proposed_by, proposed_by_name, person, organisation, act, words, state) select $1, $2, $3, $4, $5, $6, $7, 'open'
        where not exists (select 1 from proposals where person = $4 and organisation = $5 and words = $7 and state = 'open')
        """, Long, Int, Str, Int, Int, Str, Str);
    private static readonly Statement Open = new($"{Columns} where r.state = 'open' order by r.id");
    private static readonly Statement About = new($"{Columns} where r.person = $1 and (r.state = 'open' or r.proposed_by = $2) order by r.id desc limit 10", Int, Int);
    private static readonly Statement One = new("select act, organisation from proposals where id = $1", Long);
    private static readonly Statement HasAnswer = new("select 1 from proposals where id = $1 and state <> 'open'", Long);
    private static readonly Statement Answer = new("update proposals set state = $2, answered_at = $3, answered_by = $4, answered_by_name = $5, answer = $6 where id = $1 and state = 'open'", Long, Str, Long, Int, Str, Str);

    private readonly IStore store;
    private readonly RegisterCommands acts;
    private readonly CaseClock clock;
    private readonly Views views;

    internal ProposalCommands(IStore store, RegisterCommands acts, CaseClock clock, Views views) => (this.store, this.acts, this.clock, this.views) = (store, acts, clock, views);

    /// <summary>Whether he proposes corrections of members there, instead of making them.</summary>
    public bool May(Viewer viewer, OrganisationId cell) => views.Context(viewer, Language.Vietnamese).Organisations is var directory
        && RegisterRights.MayPropose(cell, viewer.Person, directory, viewer.Today) && !RegisterRights.MayEditMembersOf(cell, viewer.Person, directory, viewer.Today);

    public async Task<RegisterActResult> ProposeAsync(Viewer by, EditMember act)
    {
        var looked = await acts.LookAsync(by, act, proposes: true);
        if (looked.Refusal is not null) return looked;
        await store.WriteAsync([Add.With(clock.Now, by.Person, by.Name, act.Person, act.Seen.Cell, JsonSerializer.Serialize<RegisterAct>(act, CaseJson.Options), looked.Detail.Vi)]);
        return looked;
    }

    /// <summary>What waits for his answer, the oldest first.</summary>
    public async Task<IReadOnlyList<ProposalView>> WaitingAsync(Viewer viewer, Language language) =>
        // nobody else is ever asked
        viewer.May(PostRight.KeepMembers) || viewer.May(PostRight.KeepRegister) || viewer.Administrator
            ? [.. (await ReadAsync(viewer, Open.With(), language)).Where(one => one.Mine)] : [];

    /// <summary>About one person: what waits for the viewer's answer, and what he has proposed himself.</summary>
    public async Task<IReadOnlyList<ProposalView>> AboutAsync(Viewer viewer, PersonId person, Language language) => await ReadAsync(viewer, About.With(person, viewer.Person), language, own: true);

    /// <summary>Corrects the register as it was proposed.</summary>
    public async Task<RegisterActResult> AcceptAsync(Viewer by, long proposal, Idempotency? idempotency = null) =>
        await FindAsync(by, proposal) is { } act ? await acts.DoAsync(by, act, idempotency, proposal) : RegisterActResult.No(Problems.NotFound);

    public async Task<Refusal?> DeclineAsync(Viewer by, long proposal, string? reason = null) =>
        await FindAsync(by, proposal) is null ? Problems.NotFound
        : (await store.WriteAsync([Answer.With(proposal, "declined", clock.Now, by.Person, by.Name, string.IsNullOrWhiteSpace(reason) ? null : reason.Trim())]))[0] == 0 ? Answered : null;

    internal static Query Answering(long proposal, Action answered) => new(HasAnswer.With(proposal), _ => answered());

    internal static Call Accepting(long proposal, Viewer by, Instant now) => Answer.With(proposal, "accepted", now, by.Person, by.Name, null);

    /// <summary>What would be done; null for whoever may not do it.</summary>
    private async Task<EditMember?> FindAsync(Viewer by, long proposal)
    {
        EditMember? found = null;
        var directory = views.Context(by, Language.Vietnamese).Organisations;
        await store.ReadAsync(default, new Query(One.With(proposal), row =>
        {
            if (RegisterRights.MayEditMembersOf(row.Organisation(1), by.Person, directory, by.Today)) found = ActOf(row.Text(0));
        }));
        return found;
    }

    private async Task<IReadOnlyList<ProposalView>> ReadAsync(Viewer viewer, Call call, Language language, bool own = false)
    {
        var context = views.Context(viewer, language);
        var found = new List<ProposalView>();
        await store.ReadAsync(default, new Query(call, row =>
        {
            var (person, cell, state) = (row.Person(1), row.Organisation(3), row.Text(9));
            var mine = state == "open" && RegisterRights.AnswersFor(cell, person, context.Organisations, context.Today).Contains(viewer.Person);
            if (mine || own && row.Person(6) == viewer.Person)
                found.Add(new(row.Long(0), person.Value, row.Text(2), context.Organisation(cell), row.Text(4), ActOf(row.Text(5)).Reason, row.Text(7), row.Instant(8).Day, state, mine, row.TextOrNull(10), row.TextOrNull(11)));
        }));
        return found;
    }

    private static EditMember ActOf(string json) => (EditMember)JsonSerializer.Deserialize<RegisterAct>(json, CaseJson.Options)!;
}
