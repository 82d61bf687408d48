using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Papers;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;

namespace Procedures.Api.Application.Operation.Setup;

/// <summary>A step of an office's initial setup.</summary>
/// <param name="State">its progress, according to the register</param>
/// <param name="Address">the page where it is done; null: nothing is left to do there</param>
/// <param name="Minutes">how long it takes a commune, and a province</param>
public sealed record SetupStepView(
    string Id,
    string Name,
    string State,
    bool Done,
    string? Address,
    string? Button,
    string? Minutes
);

/// <summary>
/// Guides the first administrator through the setup, until it is finished or postponed. The progress is read from the register, not ticked
/// by hand.
/// </summary>
public sealed class SetupWizard(
    SettingStore settings,
    ReferenceDataCache referenceData,
    MemberStore members,
    AccountSteps accountSteps,
    PaperBookStore books,
    ScopeStore scopes,
    CaseStore cases,
    ViewContexts views
)
{
    /// <summary>
    /// Whether the administrator's inbox leads to the setup page. It does after <c>create-administrator</c>, until the setup is finished or
    /// postponed.
    /// </summary>
    public async Task<bool> IsInProgressAsync() => await settings.GetAsync(SetupState.Setting) == SetupState.Open;

    public Task PostponeAsync() => settings.SetAsync(SetupState.Setting, SetupState.Later);

    /// <summary>Lists the steps. If all are done, it marks a setup in progress as finished.</summary>
    public async Task<IReadOnlyList<SetupStepView>> StepsAsync(Viewer viewer, Language language)
    {
        var context = views.Context(viewer, language);
        var directory = referenceData.Current.Directory;
        var today = viewer.Today;
        var root = directory.Get(directory.Root);
        var below = directory
            .All.Where(organisation => organisation.Id != directory.Root && organisation.Exists(today))
            .ToArray();
        var directlyBelow = directory.ChildrenAt(directory.Root, today).Count();
        var grassroots = below.Count(organisation =>
            OrganisationTypes.IsGrassroots(directory.TypeAt(organisation.Id, today))
        );
        var memberCount = await members.CountAsync(directory.Root);

        SetupStepView[] steps =
        [
            Completed("server", context.Say("Máy chủ, người quản trị", "Server and administrator"), viewer.UserName),
            Completed("password", context.Say("Mật khẩu của đồng chí", "Your password"), context.Say("Đã đặt", "Set")),
            new(
                "province",
                context.Say("Tỉnh của đồng chí", "Your province"),
                root.Code == "000"
                    ? context.Say(
                        "Tên, mã, nơi ghi trên văn bản; gửi thư thử",
                        "Name, code, place name for papers and a test email"
                    )
                    : $"{root.Code} {context.OrganisationName(root.Id)}",
                root.Code != "000",
                "/administration/province",
                context.Say("Ghi tên, mã tỉnh", "Enter province details"),
                "3"
            ),
            new(
                "organisations",
                context.Say("Tổ chức đảng", "Organisations"),
                below.Length == 0
                    ? context.Say("Nhập từ tệp Excel, hoặc thêm từng tổ chức", "From an Excel file, or one by one")
                    : context.Say(
                        $"{Numbers.Of(directlyBelow).Vi} đảng bộ trực thuộc, {Numbers.Of(grassroots).Vi} tổ chức cơ sở đảng",
                        $"{Plural.Of(directlyBelow, "committee")} directly under the province, "
                            + Plural.Of(grassroots, "grassroots organisation")
                    ),
                below.Length > 0,
                "/members/import?kind=organisations",
                context.Say("Nhập tổ chức đảng", "Import organisations"),
                "5–15"
            ),
            new(
                "members",
                context.Say("Đảng viên", "Members"),
                memberCount == 0
                    ? context.Say("Nhập từ tệp của cơ sở dữ liệu đảng viên", "From a member database export")
                    : context.Say($"{Numbers.Of(memberCount).Vi} đảng viên", Plural.Of(memberCount, "member")),
                memberCount > 0,
                "/members/import",
                context.Say("Nhập đảng viên", "Import members"),
                "5–20"
            ),
            await CellsAsync(context),
            await accountSteps.ApproversAsync(context),
            await accountSteps.PostsAsync(context, hasMembers: memberCount > 0),
            new(
                "papers",
                context.Say("Sổ văn bản", "Paper numbering"),
                context.Say("Số cuối đã dùng của từng loại văn bản", "The last number used for each type of paper"),
                await books.AnyAsync(),
                "/administration/paper-books",
                context.Say("Ghi số cuối đã dùng", "Enter the last numbers used"),
                "3"
            ),
            await ProceduresAsync(viewer, context),
            await accountSteps.GapsAsync(context, hasMembers: memberCount > 0),
            .. await accountSteps.RemainingStepsAsync(context),
        ];
        if (steps.All(step => step.Done) && await IsInProgressAsync())
            await settings.SetAsync(SetupState.Setting, SetupState.Finished);
        return steps;
    }

    private static SetupStepView Completed(string id, string name, string state) =>
        new(id, name, state, Done: true, Address: null, Button: null, Minutes: null);

    /// <summary>An office may begin with one commune, so the step is done once any cell has both values.</summary>
    private async Task<SetupStepView> CellsAsync(ViewContext context)
    {
        var tree = context.Organisations;
        var recorded = await scopes.OrganisationsAsync(context.Today, default);
        var cells = tree.WithinAt(tree.Root, context.Today)
            .Where(id => OrganisationTypes.IsCell(tree.TypeAt(id, context.Today)))
            .ToArray();
        var complete = cells.Count(cell =>
            !recorded.RecordedValue(cell, "meetingDay").IsEmpty && !recorded.RecordedValue(cell, "termUntil").IsEmpty
        );
        var share = $"{context.Number(complete)}/{context.Number(cells.Length)}";
        return new(
            "cells",
            context.Say("Ngày họp, nhiệm kỳ của chi bộ", "Meeting days and terms of cells"),
            context.Say($"{share} chi bộ đã ghi", $"Entered for {share} cells"),
            complete > 0,
            "/organisations/cells",
            context.Say("Ghi ngày họp, nhiệm kỳ", "Enter meeting days and terms"),
            "3–15"
        );
    }

    private async Task<SetupStepView> ProceduresAsync(Viewer viewer, ViewContext context)
    {
        var isNew = referenceData.Current.InUse.IsNewInstallation;
        var hasCases = (await cases.ListAsync(viewer.ForReads(), new CaseFilter(Size: 1))).Items.Length > 0;
        var state = (isNew, hasCases) switch
        {
            (true, _) => context.Say(
                "Chưa chọn nơi nào dùng quy trình nào",
                "No procedures have been chosen for any unit yet"
            ),
            (_, true) => context.Say("Đã có hồ sơ", "Cases have been started"),
            _ => context.Say(
                "Bí thư chi bộ đăng nhập, nhấn “Lập hồ sơ”",
                "A cell secretary signs in and starts a case"
            ),
        };
        return new(
            "procedures",
            context.Say("Quy trình, hồ sơ đầu tiên", "Procedures and first case"),
            state,
            !isNew && hasCases,
            "/administration/rollout",
            context.Say("Chọn quy trình, đơn vị", "Choose procedures and units"),
            "5–10"
        );
    }
}
