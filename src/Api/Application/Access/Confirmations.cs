using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using Procedures.Api.Application.TwoPeople;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Secrecy;
using Procedures.Running;

namespace Procedures.Api.Application.Access;

/// <param name="Code">null: the owner must choose a new password first</param>
/// <param name="Confirmers">whom he should call, with their posts</param>
public sealed record ConfirmationView(string? Code, IReadOnlyList<string> Confirmers);

/// <summary>
/// Unlocks restricted content for an unconfirmed account. The owner reads a code from his screen to a further person, who types it in.
/// Nothing here reads a case, so it looks the same inside and outside of every circle.
/// </summary>
public sealed class Confirmations(
    AccountStore accounts,
    MemberStore members,
    UserCommands acts,
    TwoPersonRule rule,
    Views views
)
{
    /// <summary>The session that follows a recovery begins just after the password was chosen.</summary>
    private static readonly TimeSpan SameVisit = TimeSpan.FromSeconds(10);

    /// <summary>Null if the viewer's account is confirmed.</summary>
    public async Task<ConfirmationView?> OfAsync(Viewer viewer, Language language)
    {
        if (await accounts.FindAsync(viewer.Account) is not { Unconfirmed: { } unconfirmed } account)
            return null;
        var context = views.Context(viewer, language);
        var member = await members.FindAsync(ReadScope.ForSystem, viewer.Person, viewer.Today);
        var confirmers = await rule.ConfirmersAsync(account, member?.Record.Cell ?? context.Organisations.Root);
        // a password that this session did not choose may have been chosen by the person who saw the slip
        var choseHere = unconfirmed.ChosenAt is { } chosenAt && viewer.Session?.BeganAt <= chosenAt + SameVisit;
        return new(
            choseHere || account.PasswordHash is null ? CodeOf(account) : null,
            [
                .. confirmers.Select(post =>
                    $"{post.Name}, {context.RoleWithin(post.Role)}, {context.Organisation(post.Organisation).Name}"
                ),
            ]
        );
    }

    public async Task<Refusal?> ConfirmAsync(ActingUser by, string? userName, string? code) =>
        await accounts.FindAsync(userName ?? "") is { } account
            ? (await acts.DoAsync(by, new ConfirmAccount(account.Person, code ?? ""))).Refusal
            : ConfirmAccount.WrongCode;

    /// <summary>Six digits that change with the password.</summary>
    internal static string CodeOf(Account account)
    {
        var digest = SHA256.HashData(Encoding.UTF8.GetBytes(account.PasswordHash ?? account.Stamp));
        return (BinaryPrimitives.ReadUInt32BigEndian(digest) % 1_000_000).ToString("D6", CultureInfo.InvariantCulture);
    }
}
