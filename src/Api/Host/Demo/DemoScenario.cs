using Procedures.Api.Application.Operation.Demo;
using Procedures.Organisations;

namespace Procedures.Api.Host.Demo;

/// <summary>Whom the cases of a scenario are about.</summary>
internal enum DemoSubject
{
    Organisation,
    EveryMember,

    /// <summary>The last full member of the cell, who holds no post.</summary>
    OneMember,
}

/// <summary>
/// A congress, rating, discipline case or sitting in the demo's generated past.
/// None is in the main cell, so visitors can start their own there. Days are working days before the demo's first day.
/// </summary>
/// <param name="Opener">the post that opens its cases</param>
internal sealed record DemoScenario(string Procedure, OrganisationId Organisation, string Opener, int OpenedDaysAgo)
{
    private const string Congress = "branch-congress";
    private const string Rating = "member-rating";
    public const string Discipline = "member-discipline";
    public const string LeaderRating = "leader-rating";

    /// <summary>The step at which a committee decides on ratings. A grassroots cell decides for itself.</summary>
    public static readonly (string Procedure, string Step) VoteOnRatings = (Rating, "decision-vote");

    private static readonly OrganisationId CongressCell = new(21);
    private static readonly OrganisationId RatingCell = new(18);
    private static readonly OrganisationId DisciplineCell = new(16);

    public DemoSubject About { get; init; }

    /// <summary>The day of its meeting or hearing. A negative value is after the demo's first day.</summary>
    public int? MeetingDaysAgo { get; init; }

    /// <summary>The step and its part at which it waits on the first day. Null: it goes as far as the days allow.</summary>
    public (string Step, string? Part)? WaitingStep { get; init; }

    public static IReadOnlyList<DemoScenario> All { get; } =
    [
        new(Congress, new(35), Roles.OrganisationOfficer, OpenedDaysAgo: 52) { MeetingDaysAgo = 20 },
        new(Congress, CongressCell, Roles.OrganisationOfficer, OpenedDaysAgo: 35)
        {
            MeetingDaysAgo = 1,
            WaitingStep = ("elect-committee", Steps.Election.Ballot),
        },
        new(Rating, DemoProvince.CellOfEight, Roles.CellSecretary, OpenedDaysAgo: 18)
        {
            About = DemoSubject.EveryMember,
        },
        new(Rating, RatingCell, Roles.CellSecretary, OpenedDaysAgo: 4)
        {
            About = DemoSubject.EveryMember,
            WaitingStep = ("cell-vote", null),
        },
        new(Discipline, DemoProvince.DelegatedCell, Roles.CellSecretary, OpenedDaysAgo: 30)
        {
            About = DemoSubject.OneMember,
        },
        new(Discipline, DisciplineCell, Roles.CellSecretary, OpenedDaysAgo: 6)
        {
            About = DemoSubject.OneMember,
            MeetingDaysAgo = 0,
            WaitingStep = ("cell-vote", null),
        },
        new("committee-sitting", DemoProvince.Commune, Roles.Clerk, OpenedDaysAgo: 2) { MeetingDaysAgo = -3 },
    ];

    /// <summary>The cases that the start page links to.</summary>
    public static IReadOnlyList<DemoShowcase> Showcases { get; } =
    [
        new(DemoDoor.Admission, DemoAdmission.Procedure, DemoAdmission.Featured.Cell, DemoAdmission.Featured.Applicant),
        new(DemoDoor.Congress, Congress, CongressCell),
        new(DemoDoor.Rating, Rating, RatingCell),
        new(DemoDoor.Discipline, Discipline, DisciplineCell),
    ];

    public static DemoScenario? Find(string procedure, OrganisationId organisation) =>
        All.FirstOrDefault(scenario => scenario.Procedure == procedure && scenario.Organisation == organisation);

    /// <summary>Such a cell holds its first congress in the demo, so the register begins without one.</summary>
    public static bool HoldsCongress(OrganisationId cell) => Find(Congress, cell) is not null;

    /// <summary>Such a cell rates its members in the demo, so the register begins without their last rating.</summary>
    public static bool RatesMembers(OrganisationId cell) => Find(Rating, cell) is not null;
}
