using Procedures.Api.Application.Cases.Guards;
using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Papers.Issuing;
using Procedures.Api.Application.Papers.Signing;
using Procedures.Api.Application.Papers.Signing.National;

namespace Procedures.Api.Application.Registration;

internal static class SigningRegistration
{
    /// <summary>Approval by the signer, issuing many papers together, signed PDF files, and the national system.</summary>
    public static IServiceCollection AddSigning(this IServiceCollection services) =>
        services
            .AddSingleton<WaitingDocuments>()
            .AddSingleton<IssueQueries>()
            .AddSingleton<IssueCommands>()
            .AddSingleton<SigningSwitch>()
            .AddSingleton<SigningRemarks>()
            .AddSingleton<TextDigests>()
            .AddSingleton<PaperDrafts>()
            .AddSingleton<ApprovalGuard>()
            .AddSingleton<ApprovalQueries>()
            .AddSingleton<ApprovalCommands>()
            .AddSingleton<SubmitCommands>()
            .AddSingleton<NationalDrafts>()
            .AddSingleton<NationalQueries>()
            .AddSingleton<NationalFiles>()
            .AddSingleton<NationalReturns>()
            .AddSingleton<SigningRoots>()
            .AddSingleton<NumberedPapers>()
            .AddSingleton<PaperStatusQueries>()
            .AddSingleton<SigningOriginals>()
            .AddSingleton<SignedFiles>();
}
