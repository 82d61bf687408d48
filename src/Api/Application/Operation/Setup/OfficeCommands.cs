using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Operation.Setup;

/// <summary>Who uses this installation.</summary>
public enum OfficeKind
{
    NotChosen,
    Province,

    /// <summary>One committee, whose province is outside the system.</summary>
    Standalone,
}

/// <summary>Records that one committee uses the system alone, or that its province has joined later.</summary>
[Singleton]
public sealed class OfficeCommands(
    RegisterCommands register,
    ReferenceDataCache referenceData,
    TwoPersonRule twoPersonRule
)
{
    /// <summary>The code of the province until somebody enters the real one.</summary>
    public const string PlaceholderCode = "000";

    private static readonly Refusal AlreadyChosen = new(
        "changed-meanwhile",
        "Hệ thống đã có đơn vị. Đề nghị sửa tên ở trang của đơn vị.",
        "The office has been entered already. Change its name on its own page."
    );

    private static readonly Refusal ProvinceNotReady = new(
        "invalid",
        "Bí thư và chủ nhiệm ủy ban kiểm tra của tỉnh cần có tài khoản, tự đặt mật khẩu và được xác nhận trước.",
        "The province's secretary and head of inspection each need a confirmed account first."
    );

    public static OfficeKind KindOf(OrganisationDirectory directory, DateOnly today)
    {
        if (directory.StandaloneAt(today) is not null)
            return OfficeKind.Standalone;
        var isEmpty = directory.All.Count() == 1 && directory.Get(directory.Root).Code == PlaceholderCode;
        return isEmpty ? OfficeKind.NotChosen : OfficeKind.Province;
    }

    /// <param name="name">"xã An Bình", with or without "Đảng bộ"</param>
    /// <param name="province">"Gia Lai", with or without "tỉnh"</param>
    /// <param name="board">null: the organisation board has the usual name</param>
    public async Task<Refusal?> StartStandaloneAsync(Viewer by, string? name, string? province, string? board)
    {
        var directory = referenceData.Current.Directory;
        if (!by.Administrator)
            return Refusal.NotAllowed;
        if (KindOf(directory, by.Today) != OfficeKind.NotChosen)
            return AlreadyChosen;
        if (string.IsNullOrWhiteSpace(name))
            return Refusal.Invalid("name", "Đề nghị ghi tên đảng bộ.", "Enter the name of your organisation.");
        if (string.IsNullOrWhiteSpace(province))
            return Refusal.Invalid("province", "Đề nghị ghi tên tỉnh, thành phố.", "Enter the name of your province.");

        var founding = BuildFoundingCommand(OfficeNames.OfCommittee(name), board, directory);
        // create the committee last: if that is refused, the setup still asks its first question
        var refusal = await NameProvinceAsync(by, OfficeNames.OfProvince(province), directory);
        return refusal ?? (await register.DoAsync(by, founding)).Refusal;
    }

    /// <summary>Gives the province its own steps and requests from today on. The committee's approvers must agree.</summary>
    public async Task<Refusal?> HandOverToProvinceAsync(Viewer by)
    {
        var directory = referenceData.Current.Directory;
        if (!by.Administrator)
            return Refusal.NotAllowed;
        if (directory.StandaloneAt(by.Today) is not { } committee)
            return null;
        var provinceApprovers = (await twoPersonRule.OfficeApproversAsync()).Count(approver =>
            approver.IsAble && approver.Post.Organisation == directory.Root
        );
        if (provinceApprovers < TwoPersonRule.ApproversNeeded && await twoPersonRule.IsInForceAsync())
            return ProvinceNotReady;

        var current = OrganisationProfile.From(directory.Get(committee), by.Today);
        var flags = OrganisationProfile.JoinFlags(
            OrganisationProfile.SplitFlags(current.Flags).Remove(OrganisationFlags.Standalone)
        );
        var edit = new EditOrganisation(committee, current, current with { Flags = flags }, by.Today);
        return (await register.DoAsync(by, edit)).Refusal;
    }

    private static FoundOrganisation BuildFoundingCommand(string name, string? board, OrganisationDirectory directory)
    {
        var profile = new OrganisationProfile(
            name,
            name,
            Code: "",
            OrganisationTypes.GrassrootsCommittee,
            Flags: OrganisationFlags.Standalone
        )
        {
            Kind = OfficeNames.KindOf(name),
            Board = board,
        };
        return new(profile, directory.Root, ReferenceData.UnknownFounding) { HasProvisionalCode = true };
    }

    private async Task<Refusal?> NameProvinceAsync(Viewer by, string name, OrganisationDirectory directory)
    {
        var current = OrganisationProfile.From(directory.Get(directory.Root), by.Today);
        if (current.Name == name)
            return null;
        var wanted = current with { Name = name, NameEn = name };
        var edit = new EditOrganisation(directory.Root, current, wanted, From: null, Reason: "Ghi tên tỉnh");
        var refusal = (await register.DoAsync(by, edit)).Refusal;
        return refusal is null ? null : Refusal.ForField("province", refusal.Code, refusal.Sentence);
    }
}
