using Procedures.Api.Application.Shared.Viewing;
using Procedures.Organisations;
using Procedures.Records;

namespace Procedures.Api.Application.Cases;

/// <summary>Describes changes to the register for the history of a case.</summary>
internal static class RegisterSentences
{
    /// <summary>Returns the people whose names the sentence of an effect needs.</summary>
    public static IEnumerable<PersonId> PeopleIn(RegisterEffect effect) =>
        new[] { effect.Of, (effect as HelperAssigned)?.Helper }.OfType<PersonId>();

    public static Text Describe(RegisterEffect effect, ViewContext context) =>
        effect switch
        {
            // an effect on somebody other than the case's subject starts with that person's name
            MemberEffect { Of: { } person } => WithName(context.NameOf(person), DescribeMemberEffect(effect, context)),
            TreeEffect tree => Describe(tree, context),
            RecordEffect record => Describe(record, context),
            _ => DescribeMemberEffect(effect, context),
        };

    private static Text Describe(TreeEffect effect, ViewContext context)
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

    private static Text Describe(RecordEffect effect, ViewContext context)
    {
        var name = context.Rules.FindAnyKind(effect.Row.Kind, context.Today)?.Name ?? new Text(effect.Row.Kind);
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

    private static Text WithName(string name, Text sentence) => new($"{name}: {sentence.Vi}", $"{name}: {sentence.En}");

    private static Text DescribeMemberEffect(RegisterEffect effect, ViewContext context)
    {
        string Cell(OrganisationId cell) => context.OrganisationName(cell);
        return effect switch
        {
            PersonBecameApplicant e => new(
                $"Danh sách: người xin vào Đảng của {Cell(e.Cell)} từ {e.From.Print()}.",
                $"Register: applicant in {Cell(e.Cell)} from {e.From.Print()}."
            ),
            DetailsCorrected { Name: { } name } => new(
                $"Danh sách: sửa họ tên thành {name}.",
                $"Register: name corrected to {name}."
            ),
            DetailsCorrected => new("Danh sách: sửa thông tin cá nhân.", "Register: personal details corrected."),
            ReturnedToSympathiser e => new(
                $"Danh sách: trở lại cảm tình Đảng từ {e.From.Print()}.",
                $"Register: sympathiser again from {e.From.Print()}."
            ),
            AdmissionDecided e => new(
                $"Danh sách: quyết định kết nạp {e.DecisionNo} ngày {e.DecisionDate.Print()}.",
                $"Register: admission decision {e.DecisionNo}, dated {e.DecisionDate.Print()}."
            ),
            AdmissionDecisionLapsed e => new(
                $"Danh sách: quyết định kết nạp hết hiệu lực từ {e.From.Print()}.",
                $"Register: the admission decision lapsed on {e.From.Print()}."
            ),
            BecameProbationary e => new(
                $"Danh sách: đảng viên dự bị của {Cell(e.Cell)} từ {e.JoinDate.Print()}, hết dự bị {e.ProbationEnd.Print()}.",
                $"Register: probationary member of {Cell(e.Cell)} from {e.JoinDate.Print()}, probation ends {e.ProbationEnd.Print()}."
            ),
            DetailsNoted => new("Ghi thông tin cá nhân vào sổ.", "Personal details are copied to the register."),
            MemberRecordMade e => new(
                $"Danh sách: số lý lịch đảng viên {e.MemberNumber}.",
                $"Register: member number {e.MemberNumber}."
            ),
            BecameOfficial e => new(
                $"Danh sách: đảng viên chính thức từ {e.OfficialDate.Print()}, có quyền biểu quyết từ {e.VotingFrom.Print()}.",
                $"Register: full member from {e.OfficialDate.Print()}, eligible to vote from {e.VotingFrom.Print()}."
            ),
            StruckOffProbationary e => new(
                $"Danh sách: xóa tên đảng viên dự bị theo {e.DecisionNo} từ {e.From.Print()}.",
                $"Register: probationary member struck off under {e.DecisionNo} from {e.From.Print()}."
            ),
            HelperAssigned e => new(
                $"Danh sách: người giúp đỡ là {context.NameOf(e.Helper)} từ {e.From.Print()}.",
                $"Register: mentored by {context.NameOf(e.Helper)} from {e.From.Print()}."
            ),
            MovedToCell e => new(
                $"Danh sách: chuyển đến {Cell(e.Cell)} từ {e.From.Print()}.",
                $"Register: moved to {Cell(e.Cell)} from {e.From.Print()}."
            ),
            MembershipEnded e => new(
                $"Danh sách: {MemberStates.NameOf(e.State)} từ {e.From.Print()}.",
                $"Register: {MemberStates.LabelOf(e.State).En} from {e.From.Print()}."
            ),
            Marked e => new(
                $"Danh sách: {MemberMark.Find(e.Mark)?.Name.Vi.ToLowerInvariant()} từ {e.From.Print()}{(e.Until is { } last ? $" đến {last.Print()}" : "")}.",
                $"Register: {MemberMark.Find(e.Mark)?.Name.En.ToLowerInvariant()} from {e.From.Print()}{(e.Until is { } end ? $" to {end.Print()}" : "")}."
            ),
            Unmarked e => new(
                $"Danh sách: hết {MemberMark.Find(e.Mark)?.Name.Vi.ToLowerInvariant()} từ {e.From.Print()}.",
                $"Register: no longer {MemberMark.Find(e.Mark)?.Name.En.ToLowerInvariant()} from {e.From.Print()}."
            ),
            MovedOut e => new(
                $"Danh sách: chuyển đi nơi khác từ {e.From.Print()}.",
                $"Register: transferred out on {e.From.Print()}."
            ),
            MovedIn e => new(
                $"Danh sách: về sinh hoạt tại {Cell(e.Cell)} từ {e.From.Print()}.",
                $"Register: back in {Cell(e.Cell)} from {e.From.Print()}."
            ),
            MembershipRestored e => new(
                $"Danh sách: khôi phục đảng tịch từ {e.From.Print()}.",
                $"Register: membership restored from {e.From.Print()}."
            ),
            _ => new(
                $"Danh sách thay đổi từ {effect.From.Print()}.",
                $"Register updated with effect from {effect.From.Print()}."
            ),
        };
    }
}
