using System.Collections.Immutable;

namespace Procedures.Organisations;

/// <summary>What a row of the competence table may ask of whom a case is about.</summary>
public static class CompetenceTargets
{
    public const string Probationary = "probationary",
        Member = "member",
        CellCommittee = "cell-committee",
        LowerCommittee = "lower-committee",
        Committee = "committee",
        ProvincialCommittee = "provincial-committee";

    /// <summary>The committee above manages his post: the register has a record <c>post-management</c> of him.</summary>
    public const string ManagedAbove = "managed-above";

    /// <summary>From below: whoever is several of them is the last.</summary>
    public static readonly ImmutableArray<string> All =
    [
        Probationary,
        Member,
        CellCommittee,
        LowerCommittee,
        Committee,
        ManagedAbove,
        ProvincialCommittee,
    ];

    /// <summary>As a row of the table says it.</summary>
    public static Text NameOf(string target) =>
        target switch
        {
            Probationary => new("Đảng viên dự bị", "Probationary member"),
            Member => new("Đảng viên không giữ chức vụ cấp ủy", "Member without an office"),
            CellCommittee => new("Chi ủy viên", "Member of a cell's committee"),
            LowerCommittee => new("Đảng ủy viên bộ phận", "Member of a sectional committee"),
            Committee => new("Đảng ủy viên cơ sở", "Member of a grassroots committee"),
            ManagedAbove => new("Cán bộ do cấp trên quản lý", "Managed by the committee above"),
            ProvincialCommittee => new("Tỉnh ủy viên", "Member of the provincial committee"),
            _ => new(target),
        };

    /// <summary>Where nobody in particular is meant: a member without any office.</summary>
    public static bool IsUsual(string target) => target == Member;

    /// <summary>What somebody is on a day, by his state, his posts and his seats; null: he never was a member.</summary>
    /// <param name="state">of the register, on that day</param>
    public static string? Of(
        PersonId person,
        string? state,
        bool isManagedAbove,
        DateOnly on,
        OrganisationDirectory directory
    )
    {
        IEnumerable<string?> found =
        [
            state switch
            {
                MemberStates.Probationary or MemberStates.StruckOffProbationary => Probationary,
                // whoever is out of the Party had no more than this, and what is left to do in his case still has its place
                MemberStates.Official
                or MemberStates.Expelled
                or MemberStates.StruckOff
                or MemberStates.Left
                or MemberStates.Deceased => Member,
                _ => null,
            },
            isManagedAbove ? ManagedAbove : null,
            .. directory
                .SeatsOf(person, on)
                .Select(seat => directory.Bodies.IsCommittee(seat.Body) ? CommitteeOf(seat.Organisation) : null),
            .. directory
                .PostsOf(person, on)
                .Select(post =>
                    post.Role
                        is Roles.CellSecretary
                            or Roles.CellDeputy
                            or Roles.CommitteeSecretary
                            or Roles.StandingDeputySecretary
                        ? CommitteeOf(post.Organisation)
                        : null
                ),
        ];
        return found.OfType<string>().MaxBy(target => All.IndexOf(target));

        string CommitteeOf(OrganisationId at) =>
            at == directory.Root
                ? ProvincialCommittee
                : directory.TypeAt(at, on) switch
                {
                    var type when OrganisationTypes.IsCell(type) => CellCommittee,
                    var type when OrganisationTypes.IsSectional(type) => LowerCommittee,
                    _ => Committee,
                };
    }
}
