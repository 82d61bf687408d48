using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Users;
using Procedures.Guarding;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Access;

/// <param name="Code">null: the owner must first choose a new password, or sign in with their new second factor</param>
/// <param name="Confirmers">the people whom the owner should ask, with their posts</param>
/// <param name="Nearer">people in a nearer organisation, who can confirm once their own accounts are confirmed</param>
public sealed record ConfirmationView(string? Code, IReadOnlyList<string> Confirmers, IReadOnlyList<string> Nearer);

/// <param name="HasPassword">the owner has chosen a password, and so can have a code</param>
/// <param name="Confirms">the owner is an approver, and will confirm other accounts</param>
public sealed record UnconfirmedView(
    int Person,
    string Name,
    string UserName,
    string Post,
    bool HasPassword,
    bool Confirms
);

/// <summary>
/// Unlocks restricted content for an unconfirmed account. The owner reads a code from their screen to another person, who types it in.
/// Nothing here reads a case, so it looks the same whether or not the owner has access to a restricted case.
/// </summary>
[Singleton]
public sealed class AccountConfirmations(
    AccountStore accounts,
    ContactStore people,
    UserCommands commands,
    TwoPersonRule twoPersonRule,
    ViewContexts views
)
{
    /// <summary>A tolerance: after a recovery, the session begins just after the password was chosen.</summary>
    private static readonly TimeSpan SessionStartTolerance = TimeSpan.FromSeconds(10);

    /// <summary>Null if the viewer's account is confirmed.</summary>
    public async Task<ConfirmationView?> FindAsync(Viewer viewer, Language language)
    {
        if (await accounts.FindAsync(viewer.Account) is not { Unconfirmed: { } unconfirmed } account)
            return null;
        var context = views.Context(viewer, language);
        var cell = (await people.ListAsync([viewer.Person]))[viewer.Person].Cell;
        var confirmers = await twoPersonRule.ConfirmersAsync(account, cell);
        var nearer = viewer.IsApprover ? [] : await NearerUnconfirmedApproversAsync(account, cell, confirmers, context);
        // a password that this session did not choose may have been chosen by the person who saw the slip
        var wasChosenInSession =
            unconfirmed.ChosenAt is { } chosenAt && viewer.Session?.BeganAt <= chosenAt + SessionStartTolerance;
        var hasPassword = account.PasswordHash is not null && viewer.Session?.Kind != SessionKind.Provider;
        // The code also confirms a new second factor, so only a session that has passed the second factor sees it.
        var showsCode = unconfirmed.FactorAddedAt is null
            ? wasChosenInSession || !hasPassword
            : viewer.Session?.HasSecondFactor == true;
        return new(
            showsCode && !viewer.HasNoPassword ? CodeOf(account) : null,
            [.. confirmers.Select(post => $"{post.Name}, {PostLabel(post, context)}")],
            [.. nearer.Select(post => $"{post.Name}, {PostLabel(post, context)}")]
        );
    }

    public static bool MayConfirm(Viewer viewer) => viewer.Posts.Any(post => Approvers.CanConfirm(post.Role));

    /// <summary>The accounts that the viewer may confirm. Those who will confirm others come first.</summary>
    public async Task<IReadOnlyList<UnconfirmedView>> ListWaitingAsync(Viewer viewer, Language language)
    {
        var context = views.Context(viewer, language);
        var approvers = new Approvers(context.Organisations, viewer.Today);
        var unconfirmed = await accounts.UnconfirmedAsync();
        var owners = await people.ListAsync(unconfirmed.Select(account => account.Person));
        return
        [
            .. unconfirmed
                .Where(IsForViewer)
                .Select(ViewOf)
                .OrderByDescending(owner => (owner.HasPassword, owner.Confirms)),
        ];

        bool IsForViewer(Account account) =>
            approvers.ConfirmersOf(account, owners[account.Person].Cell).Any(post => post.Person == viewer.Person);

        UnconfirmedView ViewOf(Account account)
        {
            Position[] posts = [.. context.Organisations.PostsOf(account.Person, viewer.Today)];
            return new(
                account.Person.Value,
                account.Name,
                account.UserName,
                Post: string.Join("; ", posts.Select(post => PostLabel(post, context))),
                HasPassword: account is { OneTime: false, HasNoPassword: false },
                Confirms: posts.Any(post => GuardedPosts.CanApprove(post.Role))
            );
        }
    }

    public async Task<Refusal?> ConfirmAsync(ActingUser by, string? userName, string? code) =>
        await accounts.FindAsync(userName ?? "") is { } account
            ? (await commands.DoAsync(by, new ConfirmAccount(account.Person, code ?? ""))).Refusal
            : ConfirmAccount.WrongCode;

    private async Task<Position[]> NearerUnconfirmedApproversAsync(
        Account account,
        OrganisationId cell,
        Position[] confirmers,
        ViewContext context
    )
    {
        var nearer = new Approvers(context.Organisations, context.Today)
            .ConfirmersOf(account, cell)
            .TakeWhile(post => post.Organisation != confirmers.FirstOrDefault()?.Organisation)
            .Where(post => GuardedPosts.CanApprove(post.Role))
            .ToArray();
        var theirAccounts = await accounts.ListByPeopleAsync([.. nearer.Select(post => post.Person)]);
        return Array.FindAll(nearer, post =>
            theirAccounts.GetValueOrDefault(post.Person) is { Enabled: true, Unconfirmed: not null }
        );
    }

    private static string PostLabel(Position post, ViewContext context) =>
        $"{context.RoleInSentence(post.Role)}, {context.Organisation(post.Organisation).Name}";

    /// <summary>Six digits that change with the password, and with a factor that must be confirmed.</summary>
    internal static string CodeOf(Account account)
    {
        var factor = account.Unconfirmed?.FactorAddedAt?.Milliseconds.ToString(CultureInfo.InvariantCulture);
        var digest = SHA256.HashData(Encoding.UTF8.GetBytes((account.PasswordHash ?? account.Stamp) + factor));
        return (BinaryPrimitives.ReadUInt32BigEndian(digest) % 1_000_000).ToString("D6", CultureInfo.InvariantCulture);
    }
}
