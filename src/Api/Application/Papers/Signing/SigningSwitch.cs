using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Papers.Signing;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Papers.Signing;

/// <param name="ChecksSignatures">the operator has configured root certificates, so signed PDF files can be
/// checked</param>
public sealed record SigningSwitchView(
    OrganisationReference Organisation,
    bool On,
    bool MaySwitch,
    bool ChecksSignatures
)
{
    /// <summary>Its papers are signed and numbered in the national system, and need no approval here.</summary>
    public bool National { get; init; }
}

/// <summary>Switches signing on or off for one issuer. The organisations below it are not affected.</summary>
[Singleton]
public sealed class SigningSwitch(
    SigningStore signing,
    SigningRoots roots,
    IDatabase database,
    CaseClock clock,
    ViewContexts views
)
{
    private static readonly AuditAct SwitchedOn = new("signing-switched-on", (row, _) =>
        new($"Bật duyệt, ký văn bản của {row.OtherName}.", $"Switched signing on for {row.OtherName}.")
    );

    private static readonly AuditAct SwitchedOff = new("signing-switched-off", (row, _) =>
        new($"Tắt duyệt, ký văn bản của {row.OtherName}.", $"Switched signing off for {row.OtherName}.")
    );

    private static readonly AuditAct NationalOn = new("national-issuing-on", (row, _) =>
        new(
            $"Chuyển {row.OtherName} sang ban hành trên hệ thống Điều hành tác nghiệp.",
            $"Switched {row.OtherName} to issuing papers in the national system."
        )
    );

    private static readonly AuditAct NationalOff = new("national-issuing-off", (row, _) =>
        new(
            $"Chuyển {row.OtherName} về duyệt, cho số văn bản tại đây.",
            $"Switched {row.OtherName} back to approving and numbering papers here."
        )
    );

    private static readonly Refusal NeedsRoots = new(
        "no-authorities",
        "Chưa chọn được: người vận hành chưa khai báo nơi cấp chứng thư số, nên bản ký số không nhận lại được.",
        "This option is not available yet. The server operator must add a certificate authority before "
            + "signed files can be accepted."
    );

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
            || !viewer.Sees(context.Organisations.PathPrefixAt(issuer, context.Today))
        )
            return null;
        var isOn = (await signing.IssuersAsync()).Contains(issuer);
        return new(context.Organisation(issuer), isOn, MaySwitch(viewer, issuer), roots.AreConfigured)
        {
            National = isOn && await signing.IssuesNationallyAsync(issuer),
        };
    }

    /// <param name="national">whether papers are issued in the national system; null: no change, as long as signing
    /// stays on</param>
    public async Task<Refusal?> SetAsync(Viewer viewer, OrganisationId issuer, bool on, bool? national = null)
    {
        if (await ReadAsync(viewer, issuer, Language.Vietnamese) is not { } before)
            return Refusals.NotFound;
        if (!before.MaySwitch)
            return Refusal.NotAllowed;
        var isNational = on && (national ?? before.National);
        if (before.On == on && before.National == isNational)
            return null;
        if (isNational && !roots.AreConfigured)
            return NeedsRoots;

        var act = (on, isNational, before.National) switch
        {
            (false, _, _) => SwitchedOff,
            (true, true, _) => NationalOn,
            (true, false, true) => NationalOff,
            (true, false, false) => SwitchedOn,
        };
        return await database.RunAsync(WriteAsync, alone: true);

        async Task<Refusal?> WriteAsync(ITransaction transaction)
        {
            var entry = new AuditLogEntry(Organisation: issuer, Other: before.Organisation.Name);
            await AuditLog.WriteAsync(transaction, clock.Now, viewer.Person, viewer.Name, act, entry);
            await transaction.CommitAsync([SigningStore.BuildSwitchCall(issuer, on, isNational)]);
            return null;
        }
    }
}
