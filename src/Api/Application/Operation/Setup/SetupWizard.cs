using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Papers;
using Procedures.Api.Storage.Register;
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
)
{
    /// <summary>Setup finishes without it. The page that first needs it asks for it.</summary>
    public bool CanWait { get; init; }
}

/// <summary>
/// Guides the first administrator through the setup, until it is finished or postponed. The progress is read from the register, not ticked
/// by hand.
/// </summary>
[Singleton]
public sealed class SetupWizard(
    SettingStore settings,
    MemberStore members,
    AccountSteps accountSteps,
    PaperBookStore books,
    ScopeStore scopes,
    ViewContexts views
)
{
    /// <summary>
    /// Whether the administrator's inbox leads to the setup page. It does after <c>create-administrator</c>, until the setup is finished or
    /// postponed.
    /// </summary>
    public async Task<bool> IsInProgressAsync() => await settings.GetAsync(SetupState.Setting) == SetupState.Open;

    public Task PostponeAsync() => settings.SetAsync(SetupState.Setting, SetupState.Later);

    /// <summary>Lists the steps in their order. If only those that can wait are left, it marks a setup in progress as finished.</summary>
    public async Task<IReadOnlyList<SetupStepView>> StepsAsync(Viewer viewer, Language language)
    {
        var context = views.Context(viewer, language);
        var directory = context.Organisations;
        var kind = OfficeCommands.KindOf(directory, viewer.Today);
        var memberCount = await members.CountAsync(directory.Root);
        var hasMembers = memberCount > 0;
        var approvers = await accountSteps.ApproversStepAsync(context);
        var posts = await accountSteps.PostsStepAsync(context, hasMembers);
        var procedures = RolloutStep(context);

        // a committee's list creates its cells, and its approvers get their slips with everybody else
        SetupStepView[] needed =
            kind == OfficeKind.Province
                ? [UnitsStep(context), MembersStep(memberCount, context), approvers, posts, procedures]
                : [MembersStep(memberCount, context), posts, procedures, approvers];
        SetupStepView[] later =
        [
            await CellsStepAsync(context),
            await PapersStepAsync(context),
            await accountSteps.GapsStepAsync(context, hasMembers),
            .. await accountSteps.RemainingStepsAsync(context),
        ];
        SetupStepView[] steps =
        [
            CompletedStep(
                "server",
                context.Say("Máy chủ, người quản trị", "Server and administrator"),
                viewer.UserName
            ),
            CompletedStep(
                "password",
                context.Say("Mật khẩu của đồng chí", "Your password"),
                context.Say("Đã đặt", "Set")
            ),
            OfficeStep(kind, context),
            .. needed,
            .. later.Select(step => step with { CanWait = true }),
        ];
        if (steps.All(step => step.Done || step.CanWait) && await IsInProgressAsync())
            await settings.SetAsync(SetupState.Setting, SetupState.Finished);
        return steps;
    }

    private static SetupStepView OfficeStep(OfficeKind kind, ViewContext context) =>
        new(
            "province",
            context.Say("Đơn vị của đồng chí", "Your office"),
            kind == OfficeKind.NotChosen
                ? context.Say("Một xã, phường hay cả tỉnh", "One commune, or a whole province")
                : context.OrganisationName(context.Organisations.OfficeAt(context.Today)),
            kind != OfficeKind.NotChosen,
            kind == OfficeKind.Province ? "/administration/province" : "/administration/office",
            context.Say("Ghi tên đơn vị", "Enter your office"),
            "1"
        );

    private static SetupStepView UnitsStep(ViewContext context)
    {
        var directory = context.Organisations;
        var today = context.Today;
        var directlyBelow = directory.ChildrenAt(directory.Root, today).Count();
        var grassroots = directory.All.Count(organisation =>
            organisation.Exists(today) && OrganisationTypes.IsGrassroots(directory.TypeAt(organisation.Id, today))
        );
        return new(
            "organisations",
            context.Say("Tổ chức đảng", "Organisations"),
            directlyBelow == 0
                ? context.Say("Nhập từ tệp Excel, hoặc thêm từng tổ chức", "From an Excel file, or one by one")
                : context.Say(
                    $"{Numbers.Format(directlyBelow).Vi} đảng bộ trực thuộc, {Numbers.Format(grassroots).Vi} tổ chức cơ sở đảng",
                    $"{Plural.Format(directlyBelow, "committee")} directly under the province, "
                        + Plural.Format(grassroots, "grassroots organisation")
                ),
            directlyBelow > 0,
            "/members/import?kind=organisations",
            context.Say("Nhập tổ chức đảng", "Import organisations"),
            "5–15"
        );
    }

    private static SetupStepView MembersStep(int count, ViewContext context) =>
        new(
            "members",
            context.Say("Đảng viên", "Members"),
            count == 0
                ? context.Say(
                    "Một tệp Excel có cột chi bộ và chức vụ",
                    "One Excel list with each member's cell and post"
                )
                : context.Say($"{Numbers.Format(count).Vi} đảng viên", Plural.Format(count, "member")),
            count > 0,
            "/members/import",
            context.Say("Nhập đảng viên", "Import members"),
            "5–20"
        );

    private async Task<SetupStepView> PapersStepAsync(ViewContext context) =>
        new(
            "papers",
            context.Say("Sổ văn bản", "Paper numbering"),
            context.Say("Số cuối đã dùng của từng loại văn bản", "The last number used for each type of paper"),
            await books.AnyAsync(),
            "/administration/paper-books",
            context.Say("Ghi số cuối đã dùng", "Enter the last numbers used"),
            "3"
        );

    private static SetupStepView CompletedStep(string id, string name, string state) =>
        new(id, name, state, Done: true, Address: null, Button: null, Minutes: null);

    /// <summary>
    /// An office may begin with one commune, so the step is done once any cell has a meeting day and a term.
    /// </summary>
    private async Task<SetupStepView> CellsStepAsync(ViewContext context)
    {
        var tree = context.Organisations;
        var recorded = await scopes.RecordsAsync(context.Today);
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

    private static SetupStepView RolloutStep(ViewContext context) =>
        new(
            "procedures",
            context.Say("Quy trình dùng trước", "First procedures"),
            context.InUse.IsNewInstallation
                ? context.Say("Chưa chọn dùng quy trình nào", "No procedures have been chosen yet")
                : context.Say("Đã bật", "Switched on"),
            !context.InUse.IsNewInstallation,
            "/administration/rollout",
            context.Say("Chọn quy trình", "Choose procedures"),
            "2–10"
        );
}
