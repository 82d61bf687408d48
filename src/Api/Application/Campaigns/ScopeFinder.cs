using System.Runtime.CompilerServices;
using Procedures.Api.Application.Timers;
using Procedures.Api.Storage.Campaigns;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;
using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Application.Campaigns;

/// <summary>Somebody whom a launch means.</summary>
/// <param name="Excluded">why he gets no case: an id of the drawing</param>
internal sealed record InScope(ScopeKey Key, OrganisationId Organisation, PersonId? Person, string Name, string? Excluded = null);

/// <summary>Whom a step means by its drawing and the register of the counting day. The preview and the launch ask here alike.</summary>
internal sealed class ScopeFinder(IStore store)
{
    // what is read of more people than this outlives the collector's next round
    private const int Page = 1_000;

    private static readonly Statement ReadPeople = new("select id from persons where unit_path >= $1 and unit_path < $2", Str, Str);
    private static readonly Statement ReadMembers = Reading(Said("record")), ReadStates = Reading($"p.name, {Said("state")}, {Said("organisation")}");

    // Neither a join nor the index of paths is left to choose: with them PostgreSQL reads the whole province for each page. Of a person's rows over the day the one written last answers.
    private static Statement Reading(string columns) => new(
        $"""
        select p.id, {columns} from (select id, name, (select max(n.id) from member_rows n where n.person = persons.id and n.valid_from <= $3 and (n.valid_to is null or n.valid_to >= $3)) as answers
        from persons where id >= $1 and id <= $2 and unit_path || '' >= $4 and unit_path || '' < $5) p order by p.id
        """, Int, Int, Day, Str, Str);

    private static string Said(string column) => $"(select r.{column} from member_rows r where r.id = p.answers)";

    /// <summary>What the columns say: for these nobody's whole record is read.</summary>
    private static bool IsPlain(Reference reference) => reference.IsRule || reference.Name is "subject.person" or "subject.name" or "subject.state" or "subject.cell" || !reference.Name.StartsWith("subject.", StringComparison.Ordinal);

    /// <summary>The organisation in which the whole scope lies: the highest place of all that is opened.</summary>
    /// <param name="organisation">of the launching case</param>
    public static OrganisationId TopOf(Campaign campaign, OrganisationId organisation, OrganisationDirectory directory, DateOnly day) =>
        campaign.Opens.Select(opens => opens.Under is { } under ? directory.Place(under, organisation, day) ?? organisation : organisation).DefaultIfEmpty(organisation).MinBy(place => directory.AncestorsAt(place, day).Count);

    /// <param name="organisation">of the launching case: the scope lies in it and below, where the drawing names no other place</param>
    public async IAsyncEnumerable<InScope> FindAsync(Campaign campaign, CampaignLaunched launch, OrganisationId organisation, ReferenceData register, [EnumeratorCancellation] CancellationToken cancel = default)
    {
        for (var index = 0; index < campaign.Opens.Length; index++)
        {
            var opens = campaign.Opens[index];
            var top = opens.Under is { } under ? register.Directory.Place(under, organisation, launch.On) ?? organisation : organisation;
            var found = opens.For switch
            {
                OrganisationsIn organisations => OrganisationsAsync(organisations.Condition, index, top, campaign, launch, register, cancel),
                MembersIn members => MembersAsync(members.Condition, index, top, campaign, launch, register, cancel),
                _ => RowsAsync(index, launch, register),
            };
            await foreach (var one in found) yield return one;
        }
    }

    private async IAsyncEnumerable<InScope> OrganisationsAsync(Condition condition, int index, OrganisationId top, Campaign campaign, CampaignLaunched launch, ReferenceData register, [EnumeratorCancellation] CancellationToken cancel)
    {
        var facts = await OrganisationSnapshot.ReadAsync(store, launch.On, cancel);
        foreach (var id in register.Directory.WithinAt(top, launch.On).Order())
        {
            var organisation = register.Directory.Get(id);
            var values = new GivenValues(new OrganisationValues(organisation, facts, register, launch.On), launch.Given);
            if (condition.Holds(values)) yield return new(new(index, id.Value), id, null, organisation.Name, ExcludedBy(campaign, values));
        }
    }

    private async IAsyncEnumerable<InScope> MembersAsync(Condition condition, int index, OrganisationId top, Campaign campaign, CampaignLaunched launch, ReferenceData register, [EnumeratorCancellation] CancellationToken cancel)
    {
        var path = register.Directory.ReachAt(top, launch.On);
        var (end, people, page) = (string.Concat(path.AsSpan(0, path.Length - 1), "0"), new List<int>(), new List<MemberRecord>(Page));
        var plain = condition.References.Concat(campaign.Excluded.SelectMany(one => one.When.References)).All(IsPlain);
        await store.ReadAsync(cancel, new Query(ReadPeople.With(path, end), row => people.Add(row.Int(0))));
        people.Sort();
        foreach (var some in people.Chunk(Page))
        {
            page.Clear();
            await store.ReadAsync(cancel, new Query((plain ? ReadStates : ReadMembers).With(some[0], some[^1], launch.On, path, end), row =>
            {
                // of some nothing is known on that day
                if (row.TextOrNull(plain ? 2 : 1) is { } known) page.Add(plain ? new MemberRecord(row.Person(0), row.Text(1), null, "", "", known, row.Organisation(3)) : MemberJson.Read(known));
            }));
            foreach (var member in page)
            {
                var values = new GivenValues(new SubjectValues(SubjectValues.Of(member), register, launch.On) { Marks = member.Marks }, launch.Given);
                if (register.Directory.Find(member.Cell) is not null && condition.Holds(values)) yield return new(new(index, member.Id.Value), member.Cell, member.Id, member.Name, ExcludedBy(campaign, values));
            }
        }
    }

    private static async IAsyncEnumerable<InScope> RowsAsync(int index, CampaignLaunched launch, ReferenceData register)
    {
        await Task.CompletedTask;
        foreach (var row in launch.Rows.Where(row => row.Opens == index && register.Directory.Find(row.Organisation) is not null))
            yield return new(new(index, row.Row), row.Organisation, row.Person, row.Person is { } person ? register.Directory.NameOf(person) ?? "" : register.Directory.NameOf(row.Organisation));
    }

    private static string? ExcludedBy(Campaign campaign, IValues values) => campaign.Excluded.FirstOrDefault(one => one.When.Holds(values))?.Id;
}
