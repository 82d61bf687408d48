using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Viewing;

/// <summary>Who acts: an administrator, somebody for himself, or the command line of the server (null).</summary>
public sealed record ActingUser(PersonId? Person, string Name, bool Administrator)
{
    internal Approval? Approval { get; init; }

    public static ActingUser Of(Viewer viewer) =>
        new(viewer.Person, viewer.Name, viewer.Administrator) { Approval = viewer.Approval };
}
