using System.Text;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Cases.Choosing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;

namespace Procedures.Api.Application.Operation.Setup;

/// <summary>What the administrator has entered for one post.</summary>
/// <param name="Key">identifies the row in the form, whose fields are called "name-KEY" and "email-KEY"</param>
/// <param name="Post">if the name matches several people, its person is the one whom the user chose</param>
/// <param name="Name">null if the form has proposed the person</param>
public sealed record StaffingEntry(string Key, PostHolder Post, string? Name);

/// <summary>
/// Finds the people whose names were typed, and gives them posts, accounts and email addresses in one operation.
/// </summary>
[Singleton]
public sealed class StaffingCommands(
    ChoiceQueries search,
    UserCommands users,
    AccountHandOuts handOuts,
    ReferenceDataCache referenceData
)
{
    private static readonly Text ConflictingEmails = new(
        "Đồng chí này đã được ghi một địa chỉ thư khác ở trên. Mỗi người chỉ có một địa chỉ.",
        "A different address was entered for this person above. Each person can have only one."
    );

    private static readonly Text BothApproversNeeded = new(
        "Đề nghị ghi cả bí thư đảng ủy và chủ nhiệm ủy ban kiểm tra, là hai người khác nhau: hai đồng chí duyệt quyền cho nhau.",
        "Enter both the committee secretary and the head of inspection, as two people. They approve requests about each other."
    );

    public IReadOnlyList<string> HandOutMethodIds => handOuts.AvailableMethods;

    public async Task<HandingOutResult> StaffAsync(
        Viewer viewer,
        string method,
        DateOnly from,
        IEnumerable<StaffingEntry> entries
    )
    {
        var rows = new List<PostHolder>();
        var faults = new List<(string Path, Text Sentence)>();
        foreach (var entry in entries)
        {
            var (post, fault) = await ResolveAsync(viewer, entry);
            if (fault is { } sentence)
                faults.Add(($"name-{entry.Key}", sentence));
            if (post.Email is { } email && ContactChange.ReadEmail(email) is null)
                faults.Add(($"email-{entry.Key}", ContactWords.WrongEmail));
            else if (fault is null && rows.Any(earlier => HaveConflictingEmails(earlier, post)))
                faults.Add(($"email-{entry.Key}", ConflictingEmails));
            rows.Add(post with { From = from });
        }
        if (faults.Count == 0 && MissingApprover(rows, viewer.Today) is { } missing)
            faults.Add(($"name-{missing.Place}-{missing.Role}", BothApproversNeeded));
        return faults.ToRefusal() is { } refusal
            ? HandingOutResult.Refused(refusal)
            : await handOuts.HandOutAsync(ActingUser.From(viewer), method, rows, requiresApproverLeft: true);
    }

    /// <summary>Nobody is above a standalone committee. If its first approver began alone, nobody could confirm the second.</summary>
    private (OrganisationId Place, string Role)? MissingApprover(List<PostHolder> rows, DateOnly today)
    {
        var directory = referenceData.Current.Directory;
        if (directory.StandaloneAt(today) is not { } committee)
            return null;
        var hasNoApproverYet =
            !directory.PostAt(committee, Roles.CommitteeSecretary, today).Any()
            && !directory.PostAt(committee, Roles.InspectionHead, today).Any();
        var given = rows.Where(row => row.Organisation == committee).ToLookup(row => row.Role, row => row.Person);
        var secretaries = given[Roles.CommitteeSecretary];
        var heads = given[Roles.InspectionHead];
        if (!hasNoApproverYet || !secretaries.Concat(heads).Any())
            return null;
        if (!secretaries.Any())
            return (committee, Roles.CommitteeSecretary);
        return heads.Except(secretaries).Any() ? null : (committee, Roles.InspectionHead);
    }

    /// <summary>The members whom a name may mean: those of the organisation, or else those of the whole province.</summary>
    /// <returns>also whether the name is exactly that of one member of the organisation</returns>
    public async Task<(Choices Found, bool IsCertain)> FindMembersAsync(
        Viewer viewer,
        OrganisationId place,
        string name,
        Language language
    )
    {
        if (TextFolding.Fold(name).Length == 0)
            return (Choices.None, false);
        var local = await search.SearchPeopleAsync(viewer, new(place, name), language);
        if (local.Items.Count == 0)
            return (await search.SearchPeopleAsync(viewer, new(Query: name), language), false);
        Choice[] exact = [.. local.Items.Where(member => IsSameName(name, member.Name))];
        return exact.Length == 1 && !local.IsCut ? (new Choices(exact, 1), true) : (local, false);
    }

    private async Task<(PostHolder Post, Text? Fault)> ResolveAsync(Viewer viewer, StaffingEntry entry)
    {
        var post = entry.Post;
        if (entry.Name is not { } name)
            return (post, null);
        var (found, isCertain) = await FindMembersAsync(viewer, post.Organisation, name, Language.Vietnamese);
        if (found.Items.Count == 0)
            return (post, MemberNotFoundMessage(name));
        if (isCertain)
            post = post with { Person = new(found.Items[0].Id) };
        else if (found.Items.All(member => member.Id != post.Person.Value))
            return (
                post,
                new Text($"“{name}” là ai? Đề nghị chọn đúng người.", $"Choose which person you mean by “{name}”.")
            );

        var act = new GivePost(post.Person, post.Role, post.Organisation, viewer.Today);
        var preview = await users.PreviewAsync(ActingUser.From(viewer), act);
        return (post, preview.Refusal?.Sentence);
    }

    private static Text MemberNotFoundMessage(string name) =>
        name.Length == 0
            ? new("Đề nghị ghi họ tên người có địa chỉ thư này.", "Enter the name of the person with this address.")
            : new(
                $"Không có đảng viên nào tên “{name}”. Đề nghị sửa lại, để trống, hoặc thêm người này ở mục Đảng viên trước.",
                $"No member is called “{name}”. Correct the name, leave it empty, or first add the person under Members."
            );

    /// <summary>Accents are optional, but those that were typed must be right: Hùng is not Hưng.</summary>
    private static bool IsSameName(string typed, string name) =>
        Ascii.IsValid(typed)
            ? TextFolding.Fold(typed) == TextFolding.Fold(name)
            : typed.Equals(name, StringComparison.OrdinalIgnoreCase);

    private static bool HaveConflictingEmails(PostHolder first, PostHolder second) =>
        first.Person == second.Person
        && first.Email is not null
        && second.Email is not null
        && first.Email != second.Email;
}
