using Procedures.Api.Storage.Cases.Running;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Access;

public sealed record GivePost(PersonId Person, string Role, OrganisationId Organisation, DateOnly From)
    : UserAct(Person)
{
    public override string Name => UserAudit.PostGiven.Code;

    internal override async ValueTask<Refusal?> DecideAsync(UserActContext context)
    {
        var post = new PostHolder(Person, Role, Organisation);
        if (PostRules.FaultOf(context.Directory, post, context.Name, context.State, From) is { } fault)
            return fault;
        context.WarnIfInPast(From);
        foreach (var other in context.Directory.PostAt(Organisation, Role, From).Take(3))
            context.Warn(
                $"Đồng chí {other.Name} đang giữ chức danh này; cả hai sẽ cùng nhận việc.",
                $"{other.Name} already holds this post. Both people will receive its tasks."
            );
        if (context.Account is not { Enabled: true })
            context.Warn(
                "Đồng chí này chưa có tài khoản đang mở, chưa tự xử lý việc được. Trong lúc đó, việc đến cả cấp phó hoặc người kế tiếp.",
                "This person has no active account, so they cannot work on tasks yet. Until they have one, their "
                    + "tasks also go to the deputy, or the next person in line."
            );
        await context.Changes.AssignPostAsync(Person, context.Name, Role, Organisation, From);
        context.Entry = new(Role: Role, Organisation: Organisation, First: From);
        return null;
    }
}

/// <param name="To">the last day; the day before the first day cancels a post that has not begun</param>
public sealed record EndPost(PersonId Person, int Position, DateOnly To) : UserAct(Person)
{
    public override string Name => UserAudit.PostEnded.Code;

    internal override async ValueTask<Refusal?> DecideAsync(UserActContext context)
    {
        if (context.Directory.AllPostsOf(Person).FirstOrDefault(post => post.Id == Position) is not { } post)
            return Refusals.NotFound;
        if (post.To is { } lastDate && lastDate < context.Today)
            return new("already-ended", "Chức danh này đã kết thúc.", "This post has already ended.");
        if (!IsValidDate(To))
            return Refusal.Invalid(
                "to",
                "Đề nghị nhập ngày cuối cùng giữ chức danh, ví dụ 05/02/2026.",
                "Enter the end date, such as 05/02/2026."
            );
        if (To < post.From.AddDays(-1))
            return Refusal.Invalid(
                "to",
                $"Chức danh bắt đầu từ {post.From.Print()}; ngày cuối không ở trước đó.",
                $"The post starts on {post.From.Print()} and cannot end before then."
            );
        if (
            post.Role == Roles.Administrator
            && !await context.HasAnotherAdministratorAsync(
                To.AddDays(1) > context.Today ? To.AddDays(1) : context.Today,
                post.Id
            )
        )
            return LastAdministrator;
        if (To < post.From)
            context.Warn("Chức danh chưa bắt đầu sẽ được hủy.", "The post has not started yet and will be cancelled.");
        else
            context.WarnIfInPast(To.AddDays(1));
        foreach (var absence in context.Directory.SubstitutionsEndingWith(post, To, context.Today))
        {
            var absent = context.Directory.NameOf(absence.Person);
            var (from, to) = (absence.From.Print(), absence.To.Print());
            context.Warn(
                $"Đồng chí này cũng thôi làm thay đồng chí {absent} (vắng từ {from} đến {to}). Việc ấy chuyển cho cấp phó, hoặc theo thứ tự của chức danh.",
                $"This person will also stop covering for {absent} (away from {from} to {to}). Those tasks go to "
                    + "the deputy, or to the next person in line for the post."
            );
        }
        context.Changes.End(post, To);
        context.Entry = new(Role: post.Role, Organisation: post.Organisation, First: post.From, Last: To);
        return null;
    }
}
