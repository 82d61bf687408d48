using Procedures.Api.Application.Viewing;
using Procedures.Organisations;
using Procedures.Records;

namespace Procedures.Api.Application.Cases;

/// <summary>Describes changes to the register for the history of a case.</summary>
internal static class RegisterSentences
{
    /// <summary>Returns the people whose names the sentence of an effect needs.</summary>
    public static IEnumerable<PersonId> PeopleIn(RegisterEffect effect) =>
        new[] { effect.Of, (effect as HelperAssigned)?.Helper }.OfType<PersonId>();

    public static Text Of(RegisterEffect effect, ViewContext context) =>
        effect switch
        {
            // an effect on somebody other than the case's subject starts with that person's name
            MemberEffect { Of: { } person } => Of(effect, context, $"{context.NameOf(person)}: "),
            TreeEffect tree => Of(tree, context),
            RecordEffect record => Of(record, context),
            _ => Of(effect, context, ""),
        };

    private static Text Of(TreeEffect effect, ViewContext context)
    {
        // a preview can mention an organisation that is not founded yet
        var unit = context.Organisations.Find(effect.Organisation ?? default)?.Name
            ?? context.Say("tổ chức mới", "the new organisation");
        var from = effect.From.Print();
        string Post(string? role, string? body) =>
            role is not null ? context.Organisations.Roles.LabelOf(role).In(context.Language).ToLowerInvariant()
            : body is not null ? context.Organisations.Bodies.LabelOf(body).In(context.Language).ToLowerInvariant()
            : context.Say("mọi chức danh", "all posts");
        static string Names(SeatsSet seats, string nobody) =>
            seats.Rows.IsDefaultOrEmpty ? nobody : string.Join(", ", seats.Rows.Select(seat => seat.Name));
        return effect switch
        {
            PostGiven e => new(
                $"{e.PersonName} giữ {Post(e.Role, e.Body)} của {unit} từ {from}.",
                $"{e.PersonName}: {Post(e.Role, e.Body)} of {unit} from {from}."
            ),
            PostEnded { Everywhere: true } e => new(
                $"{(e.Of is { } person ? context.NameOf(person) : "")} thôi {Post(e.Role, e.Body)} trong Đảng từ {from}.",
                $"{(e.Of is { } who ? context.NameOf(who) : "")} leaves {Post(e.Role, e.Body)} in the Party "
                    + $"with effect from {from}."
            ),
            PostEnded e => new(
                $"{(e.Of is { } person ? context.NameOf(person) : "Người đang giữ")} thôi {Post(e.Role, e.Body)} của {unit} từ {from}.",
                $"{(e.Of is { } who ? context.NameOf(who) : "The post holder")} leaves {Post(e.Role, e.Body)} "
                    + $"of {unit} on {from}."
            ),
            SeatsSet e => new(
                $"{context.Organisations.Bodies.NameOf(e.Body)} {unit} từ {from}: {Names(e, "không còn ai")}.",
                $"{context.Organisations.Bodies.LabelOf(e.Body).En} of {unit} from {from}: {Names(e, "no members")}."
            ),
            OrganisationFounded e => new($"Thành lập {e.Name} từ {from}.", $"{e.Name} is established on {from}."),
            OrganisationDissolved => new(
                $"{unit} kết thúc hoạt động từ {from}.",
                $"{unit} ceases to operate on {from}."
            ),
            _ => new($"{unit} thay đổi từ {from}.", $"{unit} changes on {from}."),
        };
    }

    private static Text Of(RecordEffect effect, ViewContext context)
    {
        var name = context.Rules.AnyKind(effect.Row.Kind, context.Today)?.Name ?? new Text(effect.Row.Kind);
        var owner =
            effect.Organisation is { } unit ? context.Organisations.NameOf(unit)
            : effect.Of is { } person ? context.NameOf(person)
            : "";
        return effect.Row.State == RegisterRecord.Annulled
            ? new($"Hủy ghi nhận “{name.Vi}” của {owner}.", $"The record “{name.En}” for {owner} is annulled.")
            : new(
                $"Ghi “{name.Vi}” của {owner} từ {effect.From.Print()}.",
                $"“{name.En}” is recorded for {owner} from {effect.From.Print()}."
            );
    }

    private static Text Of(RegisterEffect effect, ViewContext context, string prefix)
    {
        var sentence = DescribeMemberEffect(effect, context);
        return prefix.Length == 0 ? sentence : new(prefix + sentence.Vi, prefix + sentence.En);
    }

    private static Text DescribeMemberEffect(RegisterEffect effect, ViewContext context)
    {
        string Day(DateOnly day) => day.Print();
        string Cell(OrganisationId cell) => context.OrganisationName(cell);
        return effect switch
        {
            PersonBecameApplicant e => new(
                $"Danh sách: người xin vào Đảng của {Cell(e.Cell)} từ {Day(e.From)}.",
                $"Register: applicant in {Cell(e.Cell)} from {Day(e.From)}."
            ),
            DetailsCorrected { Name: { } name } => new(
                $"Danh sách: sửa họ tên thành {name}.",
                $"Register: name corrected to {name}."
            ),
            DetailsCorrected => new("Danh sách: sửa thông tin cá nhân.", "Register: personal details corrected."),
            ReturnedToSympathiser e => new(
                $"Danh sách: trở lại cảm tình Đảng từ {Day(e.From)}.",
                $"Register: sympathiser again from {Day(e.From)}."
            ),
            AdmissionDecided e => new(
                $"Danh sách: quyết định kết nạp {e.DecisionNo} ngày {Day(e.DecisionDate)}.",
                $"Register: admission decision {e.DecisionNo}, dated {Day(e.DecisionDate)}."
            ),
            AdmissionDecisionLapsed e => new(
                $"Danh sách: quyết định kết nạp hết hiệu lực từ {Day(e.From)}.",
                $"Register: the admission decision lapsed on {Day(e.From)}."
            ),
            BecameProbationary e => new(
                $"Danh sách: đảng viên dự bị của {Cell(e.Cell)} từ {Day(e.JoinDate)}, hết dự bị {Day(e.ProbationEnd)}.",
                $"Register: probationary member of {Cell(e.Cell)} from {Day(e.JoinDate)}, probation ends {Day(e.ProbationEnd)}."
            ),
            MemberRecordMade e => new(
                $"Danh sách: số lý lịch đảng viên {e.MemberNumber}.",
                $"Register: member number {e.MemberNumber}."
            ),
            BecameOfficial e => new(
                $"Danh sách: đảng viên chính thức từ {Day(e.OfficialDate)}, có quyền biểu quyết từ {Day(e.VotingFrom)}.",
                $"Register: full member from {Day(e.OfficialDate)}, eligible to vote from {Day(e.VotingFrom)}."
            ),
            StruckOffProbationary e => new(
                $"Danh sách: xóa tên đảng viên dự bị theo {e.DecisionNo} từ {Day(e.From)}.",
                $"Register: probationary member struck off under {e.DecisionNo} from {Day(e.From)}."
            ),
            HelperAssigned e => new(
                $"Danh sách: người giúp đỡ là {context.NameOf(e.Helper)} từ {Day(e.From)}.",
                $"Register: mentored by {context.NameOf(e.Helper)} from {Day(e.From)}."
            ),
            MovedToCell e => new(
                $"Danh sách: chuyển đến {Cell(e.Cell)} từ {Day(e.From)}.",
                $"Register: moved to {Cell(e.Cell)} from {Day(e.From)}."
            ),
            MembershipEnded e => new(
                $"Danh sách: {MemberStates.NameOf(e.State)} từ {Day(e.From)}.",
                $"Register: {MemberStates.LabelOf(e.State).En} from {Day(e.From)}."
            ),
            Marked e => new(
                $"Danh sách: {MemberMark.Find(e.Mark)?.Name.Vi.ToLowerInvariant()} từ {Day(e.From)}{(e.Until is { } last ? $" đến {Day(last)}" : "")}.",
                $"Register: {MemberMark.Find(e.Mark)?.Name.En.ToLowerInvariant()} from {Day(e.From)}{(e.Until is { } end ? $" to {Day(end)}" : "")}."
            ),
            Unmarked e => new(
                $"Danh sách: hết {MemberMark.Find(e.Mark)?.Name.Vi.ToLowerInvariant()} từ {Day(e.From)}.",
                $"Register: no longer {MemberMark.Find(e.Mark)?.Name.En.ToLowerInvariant()} from {Day(e.From)}."
            ),
            MovedOut e => new(
                $"Danh sách: chuyển đi nơi khác từ {Day(e.From)}.",
                $"Register: transferred out on {Day(e.From)}."
            ),
            MovedIn e => new(
                $"Danh sách: về sinh hoạt tại {Cell(e.Cell)} từ {Day(e.From)}.",
                $"Register: back in {Cell(e.Cell)} from {Day(e.From)}."
            ),
            MembershipRestored e => new(
                $"Danh sách: khôi phục đảng tịch từ {Day(e.From)}.",
                $"Register: membership restored from {Day(e.From)}."
            ),
            _ => new(
                $"Danh sách thay đổi từ {Day(effect.From)}.",
                $"Register updated with effect from {Day(effect.From)}."
            ),
        };
    }
}
