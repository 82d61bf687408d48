using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Running;
using Procedures.Api.Storage.Signing;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Signing;

/// <param name="ChecksSignatures">the operator has configured roots, so signed PDF files can be checked</param>
public sealed record SigningSwitchView(
    OrganisationReference Organisation,
    bool On,
    bool MaySwitch,
    bool ChecksSignatures
);

/// <summary>Switches signing on or off for one issuer. The organisations below it are not affected.</summary>
public sealed class SigningSwitch(
    SigningStore signing,
    SigningRoots roots,
    IDatabase database,
    CaseClock clock,
    Views views
)
{
    internal const string SwitchedOn = "signing-switched-on";
    internal const string SwitchedOff = "signing-switched-off";

    public static bool MaySwitch(Viewer viewer, OrganisationId issuer) =>
        viewer.Administrator
        || viewer.Holds(Roles.CommitteeSecretary, issuer)
        || viewer.Holds(Roles.CellSecretary, issuer);

    /// <summary>Null: the viewer sees no such organisation.</summary>
    public async Task<SigningSwitchView?> ReadAsync(Viewer viewer, OrganisationId issuer, Language language)
    {
        var context = views.Context(viewer, language);
        if (
            context.Organisations.Find(issuer) is null
            || !viewer.Sees(context.Organisations.ReachAt(issuer, context.Today))
        )
            return null;
        var isOn = (await signing.IssuersAsync()).Contains(issuer);
        return new(context.Organisation(issuer), isOn, MaySwitch(viewer, issuer), roots.AreConfigured);
    }

    public async Task<Refusal?> SetAsync(Viewer viewer, OrganisationId issuer, bool on)
    {
        if (await ReadAsync(viewer, issuer, Language.Vietnamese) is not { } before)
            return Refusals.NotFound;
        if (!before.MaySwitch)
            return Refusal.NotAllowed;
        return before.On == on ? null : await database.RunAsync(WriteAsync, alone: true);

        async Task<Refusal?> WriteAsync(ITransaction transaction)
        {
            var entry = new AuditLogEntry(Organisation: issuer, Other: before.Organisation.Name);
            await AuditLog.WriteAsync(
                transaction,
                clock.Now,
                viewer.Person,
                viewer.Name,
                on ? SwitchedOn : SwitchedOff,
                entry
            );
            await transaction.CommitAsync([SigningStore.Switching(issuer, on)]);
            return null;
        }
    }
}
