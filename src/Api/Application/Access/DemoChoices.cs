using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;

namespace Procedures.Api.Application.Access;

/// <summary>A person as whom a visitor can sign in to the demo.</summary>
/// <param name="Description">what this person can do with the product</param>
/// <param name="Open">the number of this person's open tasks</param>
public sealed record DemoChoice(DemoAccountView Account, Text Description, int Open, int Late);

/// <summary>
/// Picks one person for each kind of post on the demo's sign-in page, from the holders in the main scene. Prefers people with open tasks,
/// then those with more overdue tasks, then those in the highest organisation.
/// </summary>
[Singleton]
public sealed class DemoChoices(
    AccountStore accounts,
    InboxStore inbox,
    ReferenceDataCache referenceData,
    CaseClock clock
)
{
    private static readonly (string Role, Text Does)[] Kinds =
    [
        (
            Roles.CellSecretary,
            new(
                "Lập hồ sơ kết nạp, ghi kết quả họp chi bộ và lễ kết nạp.",
                "Starts admission cases and records the cell's votes and ceremonies."
            )
        ),
        (
            Roles.OrganisationOfficer,
            new(
                "Thẩm định hồ sơ của các chi bộ, yêu cầu bổ sung chỗ thiếu.",
                "Appraises dossiers from cells and requests anything missing."
            )
        ),
        (
            Roles.StandingDeputySecretary,
            new("Ghi kết quả ban thường vụ xét, quyết định kết nạp.", "Records the standing committee's decisions.")
        ),
        (
            Roles.Clerk,
            new(
                "Ra quyết định, công văn: lấy số, xem trước, in.",
                "Numbers, previews and prints decisions and letters."
            )
        ),
        (
            Roles.CommitteeSecretary,
            new(
                "Chứng nhận lý lịch khi đã đọc ý kiến của các nơi.",
                "Certifies CVs after reviewing the comments received."
            )
        ),
        (
            Roles.Administrator,
            new(
                "Vẽ quy trình, cấp tài khoản, xem thư đã gửi.",
                "Designs procedures, creates accounts and checks sent emails."
            )
        ),
    ];

    private static readonly int[] MainScene =
    [
        DemoScene.MainCell.Value,
        DemoScene.MainCommittee.Value,
        DemoScene.Commune.Value,
        DemoScene.Province.Value,
    ];

    /// <param name="all">the demo's accounts, in their order</param>
    public async Task<IReadOnlyList<DemoChoice>> ListAsync(IReadOnlyList<DemoAccountView> all)
    {
        var candidates = all.Where(account =>
                MainScene.Contains(account.Organisation.Id) && Kinds.Any(kind => kind.Role == account.Role)
            )
            .ToArray();
        var people = (await accounts.DemoAsync()).ToDictionary(account => account.UserName, account => account.Person);
        var workloads = await inbox.WorkloadsWithQueueAsync(
            candidates.Select(account => people[account.UserName]),
            clock.Today
        );
        return
        [
            .. Kinds.SelectMany(kind =>
                candidates
                    .Where(account => account.Role == kind.Role)
                    .Select(account => new DemoChoice(
                        account,
                        kind.Does,
                        workloads[people[account.UserName]].Items,
                        workloads[people[account.UserName]].Late
                    ))
                    .OrderByDescending(choice => choice.Open > 0)
                    .ThenByDescending(choice => choice.Late)
                    .ThenByDescending(choice => Array.IndexOf(MainScene, choice.Account.Organisation.Id))
                    .Take(1)
            ),
        ];
    }

    /// <summary>Lists each demo account with the first post that it holds today. The main scene's cell secretary comes first.</summary>
    public async Task<IReadOnlyList<DemoAccountView>> AccountsAsync(Language language)
    {
        var directory = referenceData.Current.Directory;
        var list = new List<DemoAccountView>();
        foreach (var account in await accounts.DemoAsync())
            if (directory.PostsOf(account.Person, clock.Today).FirstOrDefault() is { } post)
                list.Add(
                    new DemoAccountView(
                        account.UserName,
                        account.Name,
                        post.Role,
                        directory.Roles.LabelOf(post.Role).In(language),
                        new OrganisationReference(
                            post.Organisation.Value,
                            directory.LabelOf(post.Organisation).In(language),
                            directory.TypeAt(post.Organisation, clock.Today)
                        )
                    )
                );
        return list;
    }
}
