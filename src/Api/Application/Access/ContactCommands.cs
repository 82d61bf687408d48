using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Users;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Access;

/// <summary>
/// Changes a person's email address and phone number. Sign-in codes are never sent to them. But a one-time password may
/// be, and so is the warning that somebody has asked for one. So a change to another person's address needs a second
/// person's approval.
/// </summary>
[Singleton]
public sealed class ContactCommands(UserTransactions users, TwoPersonRule twoPersonRule)
{
    private const int MaxRows = 20_000;

    private static readonly Refusal WrongRows = Refusal.Invalid(
        "rows",
        $"Mỗi người một dòng, nhiều nhất {MaxRows} dòng.",
        $"Send one row per person, up to {Plural.Format(MaxRows, "row")}."
    );

    private static readonly Text ConfirmFirst = new(
        "Tài khoản chưa được xác nhận nên chưa tự đổi được địa chỉ thư đã có. Đồng chí chọn Mở nội dung hạn chế ở Tài khoản của tôi, hoặc báo người quản trị.",
        "You cannot change your email address until your account is confirmed. Choose Unlock restricted "
            + "content under My account, or ask your administrator."
    );

    /// <summary>Saves all changes or none.</summary>
    public async Task<Refusal?> SetAsync(Viewer viewer, params ContactChange[] requested)
    {
        if (requested.Length == 0)
            return null;
        if (requested.Length > MaxRows || requested.DistinctBy(change => change.Person).Count() < requested.Length)
            return WrongRows;
        if (requested.SelectMany(change => change.Faults()).ToRefusal() is { } invalid)
            return invalid;
        return await twoPersonRule.GuardAsync(ActingUser.From(viewer), guard =>
            users.RunAsync(changes => WriteAsync(viewer, requested, changes, guard), guard.BeginAsync)
        );
    }

    /// <summary>Whether the viewer may read and change a contact.</summary>
    internal static bool MayEdit(Viewer viewer, Contact contact, OrganisationDirectory directory) =>
        viewer.Person == contact.Person || viewer.Administrator || KeepsRegisterOf(viewer, contact, directory);

    /// <summary>As in an import, an organisation officer needs no second person for members without an account.</summary>
    internal static bool NeedsApproval(Viewer viewer, Contact contact, OrganisationDirectory directory) =>
        viewer.Person != contact.Person && (contact.HasAccount || !KeepsRegisterOf(viewer, contact, directory));

    private static bool KeepsRegisterOf(Viewer viewer, Contact contact, OrganisationDirectory directory) =>
        RegisterRights.MayEditMembersOf(contact.Cell, viewer.Person, directory, viewer.Today);

    private static async Task<Refusal?> WriteAsync(
        Viewer viewer,
        ContactChange[] requested,
        UserChanges changes,
        AccessGuard guard
    )
    {
        var stored = await changes.ContactsAsync(requested.Select(change => change.Person));
        if (stored.Values.Count(contact => MayEdit(viewer, contact, changes.Directory)) < requested.Length)
            return Refusals.NotFound;
        ContactChange[] changed =
        [
            .. requested.Select(change => change.DifferenceFrom(stored[change.Person])).OfType<ContactChange>(),
        ];

        // Somebody else may have seen the password of an unconfirmed account, and must not redirect the owner's emails.
        var setsOwnEmail = changed.Any(change => change.Person == viewer.Person && change.Email is not null);
        if (viewer.IsUnconfirmed && setsOwnEmail && stored[viewer.Person].Email is not null)
        {
            var advice = viewer.NeedsProof ? viewer.WhyUnconfirmed.Sentence : ConfirmFirst;
            return Refusal.ForField(ContactChange.EmailPath(viewer.Person), viewer.WhyUnconfirmed.Code, advice);
        }

        if (
            viewer.MayBeSomebodyElse
            && changed.Any(change => change.Person == viewer.Person && change.Phone is not null)
        )
            return Refusal.ForField(
                ContactChange.PhonePath(viewer.Person),
                Refusals.Unconfirmed.Code,
                ContactWords.PhoneNeedsConfirmation
            );

        // Skip people whose details have changed since the request, because the approver saw different values.
        if (viewer.Approval is { Change.Lines: var approved })
            changed = Array.FindAll(changed, change =>
                ContactWords.Lines(change, stored[change.Person]).All(approved.Contains)
            );
        if (viewer.Approval is not null && changed.Length == 0)
            return TwoPersonRule.OutOfDate;

        var isGuarded = changed.Any(change => NeedsApproval(viewer, stored[change.Person], changes.Directory));
        if (isGuarded && viewer.Approval is null)
        {
            var request = RequestFor(changed, stored, guard);
            var guardRefusal = guard.CheckApproverIsLeft(request)
                ?? guard.Check(new GuardedContacts([.. changed]), request);
            if (guardRefusal is not null)
                return guardRefusal;
        }
        foreach (var change in changed)
            change.WriteTo(changes, stored[change.Person].Name);
        await changes.CommitAsync(viewer.Person, viewer.Name);
        return null;
    }

    private static AccessChange RequestFor(
        ContactChange[] changed,
        Dictionary<PersonId, Contact> stored,
        AccessGuard guard
    )
    {
        var people = Array.ConvertAll(changed, change => stored[change.Person]);
        Text title = people is [var only]
            ? new($"Ghi thư điện tử, số di động của đồng chí {only.Name}", $"Change contact details for {only.Name}")
            : new(
                $"Ghi thư điện tử, số di động của {people.Length} đồng chí",
                $"Change contact details for {Plural.Format(people.Length, "person", "people")}"
            );
        var lines = changed.SelectMany(change => ContactWords.Lines(change, stored[change.Person]));
        return new(
            title,
            [.. lines],
            guard.CommonAncestor(people.SelectMany(PlacesOf)),
            [.. people.Select(contact => contact.Person)]
        )
        {
            Workplaces = [.. people.Select(contact => PlacesOf(contact).First())],
        };

        IEnumerable<OrganisationId> PlacesOf(Contact contact) =>
            guard.PlacesOf(contact.Person).DefaultIfEmpty(contact.Cell);
    }
}

internal sealed record GuardedContacts(ImmutableArray<ContactChange> Changes) : GuardedAct(GuardedKind.Contacts);
