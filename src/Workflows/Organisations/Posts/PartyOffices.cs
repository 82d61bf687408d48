namespace Procedures.Organisations;

/// <summary>Lists a member's elected offices for a paper: "Bí thư Chi bộ thôn 1, Ủy viên Ban chấp hành Đảng bộ xã Mẫu".</summary>
/// <param name="nameOf">an organisation's name at the time of the paper</param>
public sealed class PartyOffices(OrganisationDirectory organisations, Func<OrganisationId, string> nameOf)
{
    /// <summary>
    /// Includes the offices of the day before, because a removal ends the offices on the day before its decision.
    /// </summary>
    public string Describe(PersonId person, DateOnly day)
    {
        DateOnly[] days = [day.AddDays(-1), day];
        return string.Join(", ", OfficesHeldOn(person, days).Select(office => office.Name).Distinct());
    }

    /// <summary>Returns the posts, and then the seats, that a person holds on any of the days.</summary>
    internal IEnumerable<PartyOffice> OfficesHeldOn(PersonId person, params DateOnly[] days)
    {
        foreach (var post in days.SelectMany(on => organisations.PostsOf(person, on)))
            if (DescribePost(post) is { } name)
                yield return new(name, post.Organisation, post.Role, Body: null);
        foreach (var seat in days.SelectMany(on => organisations.SeatsOf(person, on)))
            if (DescribeSeat(seat) is { } name)
                yield return new(name, seat.Organisation, Role: null, seat.Body);
    }

    private string? DescribePost(Position post) =>
        post.Role switch
        {
            Roles.CellSecretary or Roles.CommitteeSecretary => $"Bí thư {CommitteeNameOf(post.Organisation)}",
            Roles.CellDeputy => $"Phó bí thư {CommitteeNameOf(post.Organisation)}",
            Roles.StandingDeputySecretary => $"Phó bí thư thường trực {CommitteeNameOf(post.Organisation)}",
            Roles.InspectionHead => $"Chủ nhiệm Ủy ban kiểm tra {CommitteeNameOf(post.Organisation)}",
            _ => null,
        };

    private string? DescribeSeat(BodyMember seat) =>
        seat.Body switch
        {
            Bodies.CellCommittee => $"Chi ủy viên {nameOf(seat.Organisation)}",
            Bodies.FullCommittee => $"Ủy viên Ban chấp hành {nameOf(seat.Organisation)}",
            Bodies.StandingCommittee => $"Ủy viên Ban thường vụ {CommitteeNameOf(seat.Organisation)}",
            Bodies.InspectionCommission => $"Ủy viên Ủy ban kiểm tra {CommitteeNameOf(seat.Organisation)}",
            _ => null,
        };

    private string CommitteeNameOf(OrganisationId organisation) => CommitteeNames.GetName(nameOf(organisation));
}

/// <summary>An elected office: a post (<paramref name="Role"/>) or a seat (<paramref name="Body"/>).</summary>
internal sealed record PartyOffice(string Name, OrganisationId Organisation, string? Role, string? Body);
