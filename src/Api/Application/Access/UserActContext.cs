using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Users;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Access;

/// <summary>Holds the data that an act on one person needs, and collects the act's changes and warnings.</summary>
/// <param name="name">the person's name</param>
/// <param name="state">the person's membership state</param>
/// <param name="hash">the hash of the password that the act sets</param>
/// <param name="oneTimeExpiresAt">when a one-time password that is given out now expires</param>
internal sealed class UserActContext(
    AccessGuard guard,
    PersonId person,
    string name,
    string? state,
    Account? account,
    DateOnly today,
    string? hash,
    Instant oneTimeExpiresAt,
    UserChanges changes
)
{
    public ActingUser By => guard.By;
    public Instant RealNow { get; init; }
    public string Name => name;
    public string? State => state;
    public DateOnly Today => today;

    public UserChanges Changes => changes;
    public OrganisationDirectory Directory => changes.Directory;

    /// <summary>The account, including the changes so far.</summary>
    public Account? Account { get; private set; } = account;
    public List<Text> Warnings { get; } = [];

    /// <summary>The details for the audit log, apart from the person concerned.</summary>
    public AuditLogEntry Entry { get; set; } = new();

    public void Warn(string vi, string en) => Warnings.Add(new(vi, en));

    public void WarnIfInPast(DateOnly from)
    {
        if (from >= today)
            return;
        var day = from.Print();
        Warn(
            $"Ngày {day} đã qua. Việc đã làm từ ngày đó giữ nguyên; việc đang mở theo người mới từ hôm nay.",
            $"{day} is in the past. Tasks completed since then are not affected, and open tasks are "
                + "reassigned from today."
        );
    }

    /// <summary>Requests re-routing because this person has gained or lost an account.</summary>
    public void RequestRerouting(string vi, string en) => changes.Reroute([person], new(vi, en));

    /// <returns>always null (no refusal)</returns>
    public Refusal? SaveAccount(Account updated)
    {
        Account = updated;
        changes.Put(updated);
        return null;
    }

    /// <summary>Also ends every session. The passkeys stay, because otherwise the password alone could remove a second factor.</summary>
    public Refusal? SaveAndSignOut(Account updated)
    {
        var signedOut = updated with { Stamp = Credentials.NewStamp() };
        changes.KeepPasskeys(updated, signedOut);
        return SaveAccount(signedOut);
    }

    /// <summary>Stores the password that the owner has chosen. This ends every session.</summary>
    public Refusal? PutChosenPassword(Account stored) =>
        SaveAndSignOut(
            (stored.OneTime ? stored.VouchedFor(RealNow) : stored) with
            {
                PasswordHash = hash,
                OneTime = false,
                Unconfirmed = stored.Unconfirmed is { } locked ? locked with { ChosenAt = RealNow } : null,
            }
        );

    public Refusal? PutOneTimePassword(Account stored)
    {
        if (stored.SecondFactor is not null)
            changes.Log(SignInAudit.FactorRemoved, new(person, name, stored.UserName));
        if (stored.Sub is not null)
        {
            Warn(
                "Tài khoản sẽ bỏ gắn với tài khoản cơ quan. Người dùng gắn lại bằng mật khẩu một lần này.",
                "The account will be unlinked from its office account. The user links it again with this one-time password."
            );
            changes.Log(UserAudit.SubjectUnlinked, new(person, name, stored.UserName));
        }
        return SaveAccount(guard.WithOneTimePassword(stored, hash, oneTimeExpiresAt));
    }

    /// <summary>Whether there is another administrator from that day on, whose post has no end date and who can sign in.</summary>
    /// <param name="exceptPost">the post that ends; 0: ignore all posts of this person</param>
    public async Task<bool> HasAnotherAdministratorAsync(DateOnly from, int exceptPost = 0)
    {
        var others = Directory
            .AllPosts.Where(post =>
                post.Role == Roles.Administrator
                && post.To is null
                && post.From <= from
                && post.Id != exceptPost
                && (exceptPost != 0 || post.Person != person)
            )
            .Select(post => post.Person)
            .Distinct();
        foreach (var other in others)
            if (await changes.AccountAsync(other) is { Enabled: true })
                return true;
        return false;
    }
}
