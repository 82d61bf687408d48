using Procedures.Api.Storage.Running;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Access;

public sealed record GivePost(PersonId Person, string Role, OrganisationId Organisation, DateOnly From)
    : UserAct(Person)
{
    public override string Name => UserAudit.PostGiven.Code;

    internal override async ValueTask<Refusal?> DecideAsync(UserDesk desk)
    {
        if (
            PostRules.FaultOf(
                desk.Directory,
                new PostHolder(Person, Role, Organisation),
                desk.Name,
                desk.State,
                From
            ) is
            { } fault
        )
            return fault;
        desk.WarnOfPast(From);
        foreach (var other in desk.Directory.PostAt(Organisation, Role, From).Take(3))
            desk.Warn(
                $"Đồng chí {other.Name} đang giữ chức danh này; cả hai sẽ cùng nhận việc.",
                $"{other.Name} holds this post; both will get its work."
            );
        if (desk.Account is not { Enabled: true })
            desk.Warn(
                "Đồng chí này chưa có tài khoản đang mở, chưa tự xử lý việc được.",
                "This person has no enabled account and cannot act yet."
            );
        await desk.Changes.GiveAsync(Person, desk.Name, Role, Organisation, From);
        desk.Entry = new(Role: Role, Organisation: Organisation, First: From);
        return null;
    }
}

/// <param name="To">the last day; the day before the first day cancels a post that has not begun</param>
public sealed record EndPost(PersonId Person, int Position, DateOnly To) : UserAct(Person)
{
    public override string Name => UserAudit.PostEnded.Code;

    internal override async ValueTask<Refusal?> DecideAsync(UserDesk desk)
    {
        if (desk.Directory.AllPostsOf(Person).FirstOrDefault(post => post.Id == Position) is not { } post)
            return Refusals.NotFound;
        if (post.To is { } over && over < desk.Today)
            return new("already-ended", "Chức danh này đã kết thúc.", "This post has ended already.");
        if (To == default)
            return At(
                "to",
                "Đề nghị nhập ngày cuối cùng giữ chức danh, ví dụ 05/02/2026.",
                "Give the last day, e.g. 05/02/2026."
            );
        if (To < post.From.AddDays(-1))
            return At(
                "to",
                $"Chức danh bắt đầu từ {Written(post.From)}; ngày cuối không ở trước đó.",
                $"The post begins on {Written(post.From)}; it cannot end before."
            );
        if (
            post.Role == Roles.Administrator
            && !await desk.AnotherAdministratorAsync(To.AddDays(1) > desk.Today ? To.AddDays(1) : desk.Today, post.Id)
        )
            return LastAdministrator;
        if (To < post.From)
            desk.Warn("Chức danh chưa bắt đầu sẽ được hủy.", "The post has not begun and will be taken back.");
        else
            desk.WarnOfPast(To.AddDays(1));
        desk.Changes.End(post, To);
        desk.Entry = new(Role: post.Role, Organisation: post.Organisation, First: post.From, Last: To);
        return null;
    }
}
