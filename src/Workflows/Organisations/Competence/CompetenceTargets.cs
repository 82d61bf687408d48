namespace Procedures.Organisations;

/// <summary>The categories of a case's subject that a row of the competence table may require.</summary>
public static class CompetenceTargets
{
    public const string Probationary = "probationary",
        Member = "member",
        CellCommittee = "cell-committee",
        LowerCommittee = "lower-committee",
        Committee = "committee",
        ProvincialCommittee = "provincial-committee";

    /// <summary>The committee above manages the person's post: the register has a <c>post-management</c> record for the person.</summary>
    public const string ManagedAbove = "managed-above";

    /// <summary>All targets, lowest first. A person who fits several gets the last of them.</summary>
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

    /// <summary>Returns the name of a target as a row of the table shows it.</summary>
    public static Text NameOf(string target) =>
        target switch
        {
            Probationary => new("Đảng viên dự bị", "Probationary member"),
            Member => new("Đảng viên không giữ chức vụ cấp ủy", "Member with no committee seat"),
            CellCommittee => new("Chi ủy viên", "Cell committee member"),
            LowerCommittee => new("Đảng ủy viên bộ phận", "Member of a sectional committee"),
            Committee => new("Đảng ủy viên cơ sở", "Member of a grassroots committee"),
            ManagedAbove => new("Cán bộ do cấp trên quản lý", "Managed by a higher committee"),
            ProvincialCommittee => new("Tỉnh ủy viên", "Member of the provincial committee"),
            _ => new(target),
        };

    /// <summary>Checks for the default target, used when no particular person is meant: a member without any office.</summary>
    public static bool IsDefault(string target) => target == Member;

    /// <summary>Returns a person's target on a day, from their state, posts and seats. Null if the person never was a member.</summary>
    /// <param name="state">the person's state in the register on that day</param>
    public static string? Find(
        PersonId person,
        string? state,
        bool isManagedAbove,
        DateOnly on,
        OrganisationDirectory directory
    )
    {
        IEnumerable<string?> candidates =
        [
            state switch
            {
                MemberStates.Probationary or MemberStates.StruckOffProbationary => Probationary,
                // a former member counts as an ordinary member, so that the remaining steps of their case still find a competent body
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
        return candidates.OfType<string>().MaxBy(target => All.IndexOf(target));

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
