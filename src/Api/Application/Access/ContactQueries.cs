using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Users;

namespace Procedures.Api.Application.Access;

/// <param name="Post">the person's first post, or else their cell</param>
/// <param name="NeedsApproval">a change by the viewer would wait for a second person</param>
public sealed record ContactView(
    int Person,
    string Name,
    string Post,
    string? Email,
    string? Phone,
    bool NeedsApproval
);

/// <summary>Shows email addresses and phone numbers to those who may change them.</summary>
[Singleton]
public sealed class ContactQueries(
    ContactStore store,
    TwoPersonRule twoPersonRule,
    MemberReads reads,
    ViewContexts views
)
{
    public const string MissingState = "missing";
    public const string MissingPage = $"/administration/contacts?state={MissingState}";

    private const int PageSize = 100;
    private const int BlockSize = 500;

    public async Task<ContactView?> FindAsync(Viewer viewer, PersonId person, Language language)
    {
        var context = views.Context(viewer, language);
        var contact = (await store.ListAsync([person])).GetValueOrDefault(person);
        if (contact is null || !ContactCommands.MayEdit(viewer, contact, context.Organisations))
            return null;
        if (person != viewer.Person)
            await reads.RecordAsync(viewer, person.Value);
        return View(contact, await twoPersonRule.IsInForceAsync(), context);
    }

    /// <summary>For administrators: the officials who use the system, and other users who have no address.</summary>
    /// <param name="after">the last person of the page before</param>
    public async Task<Page<ContactView>> ListAsync(
        Viewer viewer,
        int? organisation,
        bool onlyMissing,
        int? after,
        Language language
    )
    {
        var context = views.Context(viewer, language);
        var directory = context.Organisations;
        var unit = directory.Find(new(organisation ?? 0))?.Id ?? directory.Root;
        var places = directory.WithinAt(unit, viewer.Today).ToHashSet();
        var officials = directory
            .AllPosts.Where(post => places.Contains(post.Organisation) && post.Covers(viewer.Today) && !post.OnPaper)
            .Select(post => post.Person)
            .ToHashSet();
        var usersWithoutEmail = await store.UsersWithoutEmailAsync();
        var contacts = new List<Contact>();
        // Officials who have an account but no address are already among the users without an email address.
        var candidates = onlyMissing ? officials.Where(directory.WithoutAccount.Contains) : officials;
        var people = candidates.Union(usersWithoutEmail).Where(person => person.Value > (after ?? 0)).Order();
        foreach (var block in people.Chunk(BlockSize).TakeWhile(_ => contacts.Count <= PageSize))
            contacts.AddRange(
                (await store.ListAsync(block))
                    .Values.Where(contact => officials.Contains(contact.Person) || places.Contains(contact.Cell))
                    .Where(contact => !onlyMissing || contact.Email is null)
                    .OrderBy(contact => contact.Person)
            );
        var isRuleInForce = await twoPersonRule.IsInForceAsync();
        return new(
            [.. contacts.Take(PageSize).Select(contact => View(contact, isRuleInForce, context))],
            contacts.Count > PageSize ? $"{contacts[PageSize - 1].Person}" : null
        );
    }

    private static ContactView View(Contact contact, bool isRuleInForce, ViewContext context)
    {
        var post = context.Organisations.PostsOf(contact.Person, context.Today).FirstOrDefault();
        var place = context.OrganisationWithParents(post?.Organisation ?? contact.Cell);
        return new(
            contact.Person.Value,
            contact.Name,
            Post: post is null ? place : $"{context.Role(post.Role, post.Organisation)}, {place}",
            contact.Email,
            ContactWords.ToNationalFormat(contact.Phone),
            NeedsApproval: isRuleInForce
                && ContactCommands.NeedsApproval(context.Viewer, contact, context.Organisations)
        );
    }
}
