namespace Procedures.Api.Application.Shared.Viewing;

/// <summary>The user who acts: an administrator, a person acting for themselves, or the server's command line (no person).</summary>
public sealed record ActingUser(PersonId? Person, string Name, bool Administrator)
{
    internal SecondPersonApproval? Approval { get; init; }

    internal bool IsUnconfirmed { get; init; }

    public static ActingUser From(Viewer viewer) =>
        new(viewer.Person, viewer.Name, viewer.Administrator)
        {
            Approval = viewer.Approval,
            IsUnconfirmed = viewer.MayBeSomebodyElse,
        };
}
