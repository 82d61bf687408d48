using System.Security.Cryptography;
using System.Text;
using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Rules;
using QRCoder;

namespace Procedures.Api.Application.Access;

/// <summary>The account of a slip that is still valid.</summary>
/// <param name="NeedsPassword">a post of the owner needs a second factor, and so a password</param>
public sealed record ValidSlip(Account Account, bool NeedsPassword);

/// <summary>
/// Writes and reads the link in the QR code of an account slip. It holds the slip's one-time password, so the two are stored, used up and
/// replaced together.
/// </summary>
[Singleton]
public sealed class SlipLinks(
    AccountStore accounts,
    ReferenceDataCache referenceData,
    Sessions sessions,
    MailLinks links,
    CaseClock clock
)
{
    private const int DotsPerSquare = 4;

    private static readonly TimeSpan SecondTapWindow = TimeSpan.FromMinutes(1);

    /// <summary>Whether slips have a QR code.</summary>
    public bool AreOffered => links.HasAddress && sessions.OwnDeviceDays > 0;

    public static string PathOf(PersonId person, string password) => $"/sign-in?slip={person.Value}-{password}";

    /// <summary>A PNG picture.</summary>
    public byte[] QrCodeOf(PersonId person, string password) =>
        PngByteQRCodeHelper.GetQRCode(
            links.GetUrl(PathOf(person, password)),
            QRCodeGenerator.ECCLevel.M,
            DotsPerSquare
        );

    /// <summary>The person whom a link names, whether or not it is valid.</summary>
    public static PersonId? PersonOf(string slip) =>
        int.TryParse(slip.Split('-')[0], NumberStyles.None, CultureInfo.InvariantCulture, out var id)
            ? new PersonId(id)
            : null;

    public async Task<Account?> AccountOfAsync(string slip) =>
        PersonOf(slip) is { } person ? await accounts.FindByPersonAsync(person) : null;

    /// <summary>The account's stamp after this page has used the slip. It identifies a second tap on the same page.</summary>
    /// <param name="page">a random value that only the page has</param>
    public static string StampOf(string slip, string page) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{slip} {page}")), 0, 16);

    /// <summary>The account, if this page has just used the slip. After a second tap, a browser drops the first answer and its cookie.</summary>
    public async Task<Account?> FindIfJustUsedAsync(string slip, string page) =>
        await AccountOfAsync(slip) is { Enabled: true, HasNoPassword: true } account
        && account.Stamp == StampOf(slip, page)
        && account.WasVouchedForWithin(SecondTapWindow, clock.Real)
            ? account
            : null;

    /// <summary>Changes nothing. Null for a slip that is unknown, used, replaced or expired.</summary>
    public async Task<ValidSlip?> FindAsync(string slip)
    {
        if (sessions.OwnDeviceDays == 0 || slip.Split('-', 2) is not [_, var password])
            return null;
        if (await AccountOfAsync(slip) is not { Enabled: true, OneTime: true, PasswordHash: { } hash } account)
            return null;
        if (!OneTimePasswords.IsHash(hash) || !OneTimePasswords.Matches(hash, password))
            return null;
        if (clock.Real >= account.OneTimeUntil)
            return null;
        var directory = (await referenceData.RefreshAsync()).Directory;
        return new(account, new Approvers(directory, clock.Today).HasPostWithSecondFactor(account.Person));
    }
}
