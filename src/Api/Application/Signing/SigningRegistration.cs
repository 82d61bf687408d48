using Procedures.Api.Application.Papers.Issuing;

namespace Procedures.Api.Application.Signing;

internal static class SigningRegistration
{
    /// <summary>Approval by the signer, issuing many papers together, and signed PDF files.</summary>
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
            .AddSingleton<SigningRoots>()
            .AddSingleton<NumberedPapers>()
            .AddSingleton<PaperStatusQueries>()
            .AddSingleton<SignedFiles>();
}
