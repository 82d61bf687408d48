using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Access;

/// <summary>Who may hold which post.</summary>
internal static class PostRules
{
    /// <summary>Why a person cannot get a post from this date; null if they can.</summary>
    public static Refusal? FaultOf(
        OrganisationDirectory directory,
        PostHolder post,
        string name,
        string? state,
        DateOnly from
    )
    {
        if (!directory.Roles.IsKnown(post.Role) || directory.Roles.IsCasePerson(post.Role))
            return Refusal.Invalid("role", "Đề nghị chọn chức danh.", "Choose the post.");
        if (directory.Find(post.Organisation) is not { } organisation)
            return Refusal.Invalid("organisation", "Đề nghị chọn tổ chức.", "Choose the organisation.");
        if (from == default)
            return UserAct.InvalidDate("from");
        if (!organisation.Exists(from))
            return Refusal.Invalid(
                "from",
                $"{organisation.Name} không hoạt động vào ngày này.",
                $"{organisation.NameEn} is not active on that date."
            );
        var type = directory.TypeAt(post.Organisation, from);
        if (!directory.Roles.ListForType(type).Contains(post.Role))
            return Refusal.Invalid(
                "role",
                $"{OrganisationTypes.NameOf(type)} không có chức danh {directory.Roles.NameOf(post.Role).ToLowerInvariant()}.",
                $"The post of {directory.Roles.LabelOf(post.Role).En.ToLowerInvariant()} does not exist in "
                    + $"this type of organisation ({OrganisationTypes.LabelOf(type).En.ToLowerInvariant()})."
            );
        if (FaultOfState(state) is { } stateRefusal)
            return stateRefusal;
        return directory
            .AllPostsOf(post.Person)
            .Any(held =>
                held.Role == post.Role && held.Organisation == post.Organisation && (held.To is null || held.To >= from)
            )
            ? Refusal.Invalid("role", $"Đồng chí {name} đã giữ chức danh này.", $"{name} already holds this post.")
            : null;
    }

    /// <summary>Somebody who has left gets no post and no account. Nor does an entry that was removed or merged into another.</summary>
    /// <param name="state">null for staff who were never in the register</param>
    public static Refusal? FaultOfState(string? state)
    {
        if (state is null || state != MemberStates.Out && !MemberStates.HasLeft(state))
            return null;
        var visibleState = MemberStates.LabelOf(MemberStates.Redact(state, SanctionVisibility.Nothing));
        return new(
            "not-a-member",
            $"{visibleState.Vi}: không giao chức danh hay cấp tài khoản được.",
            $"{visibleState.En}: this person cannot be given a post or an account."
        );
    }
}
