using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Portal.Shared.Callers;

/// <summary>The pages on which a session that is valid only for ordinary work gets its full rights.</summary>
public static class ProofPages
{
    public const string Password = "/account/password";
    public const string SecondFactor = "/account/second-factor";
    public const string Confirmation = "/account?open=confirmation";

    /// <param name="to">the page that the viewer wants to open afterwards</param>
    public static string For(Viewer viewer, string to) =>
        viewer switch
        {
            { HasNoPassword: true } => Password,
            { MustSignInAgain: true } => Addresses.WithQuery("/sign-in", ("to", to)),
            { HasUnconfirmedFactor: true, LacksSecondFactor: false } => Confirmation,
            _ => Addresses.WithQuery(SecondFactor, ("to", to)),
        };
}
