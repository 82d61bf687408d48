using Procedures.Api.Application.Reports.Search;
using Procedures.Api.Portal.Shared.Callers;

namespace Procedures.Api.Portal.Access;

/// <summary>Lets the search find the rows of My account.</summary>
internal static class AccountSearch
{
    private static readonly (Text Name, string Address)[] Rows =
    [
        (new("Ghi vắng mặt, người làm thay", "Add an absence and a substitute"), "/account?open=absence"),
        (new("Đổi thư điện tử, số di động", "Change my email address or phone"), "/account?open=contact"),
        (new("Đổi cách nhận thư nhắc việc", "Change my reminder emails"), "/account?open=mail"),
        (new("Lịch trên điện thoại", "Calendar on my phone"), "/account?open=feed"),
        (new("Phòng khi quên mật khẩu", "Password recovery"), "/account?open=recovery"),
        (new("Nơi đang đăng nhập", "Where I am signed in"), "/account?open=sessions"),
        (new("Tôi bị mất máy", "I lost a device"), "/account?open=lost"),
        (new("Mở nội dung hạn chế", "Unlock restricted content"), ProofPages.Confirmation),
    ];

    public static IEnumerable<SearchablePage> Pages(Language language) =>
        from row in Rows
        let hit = new SearchHit(row.Name.In(language), row.Address, language.Say("Tài khoản của tôi", "My account"))
        select new SearchablePage(HitKind.Guide, hit, $"{row.Name.Vi} {row.Name.En}");
}
