import ts from 'typescript-eslint';

// For the scripts outside the designer; tools/lint says which. The type check finds unknown names.
export default ts.config(...ts.configs.strict, {
  rules: { eqeqeq: 'error', 'no-var': 'error', 'prefer-const': 'error', 'max-lines': ['error', 600] },
});
